package io.faultline.study.capture;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.faultline.study.capture.CaptureSummary.OfThread;
import io.faultline.study.capture.CaptureSummary.Times;
import io.faultline.trace.Capture;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The captured threads with one name and one verdict. Their figures are added up.
 *
 * @param name that of its only thread, or else the common name and the number of threads
 * @param members their indexes in the capture
 */
public record NamedThreads(
    String name,
    @Nullable Verdict verdict,
    int threads,
    long swapIns,
    long misses,
    long avoidableNanos,
    Times captured,
    Times replayed,
    @JsonIgnore List<Integer> members) {

  /** A pool numbers its threads, as in {@code worker-12}. */
  private static final Pattern NUMBER = Pattern.compile("[-_][0-9]+$");

  /** A loss of a smaller share of all waits does not put its group first. */
  private static final double NOTABLE = 0.03;

  private record Kind(String command, @Nullable Verdict verdict) {}

  /**
   * The groups of a capture. The one with the largest loss comes first, and then the waits decide.
   */
  public static List<NamedThreads> of(Capture capture, List<OfThread> threads) {
    Map<Kind, List<Integer>> kinds = new LinkedHashMap<>();
    for (int i = 0; i < threads.size(); i++) {
      Kind kind =
          new Kind(NUMBER.matcher(capture.command(i)).replaceFirst(""), threads.get(i).verdict());
      kinds.computeIfAbsent(kind, any -> new ArrayList<>()).add(i);
    }
    double least =
        NOTABLE * (double) threads.stream().mapToLong(each -> each.captured().waitNanos()).sum();
    return kinds.entrySet().stream()
        .map(each -> of(each.getKey(), each.getValue(), threads))
        .sorted(
            Comparator.comparingLong(
                    (NamedThreads each) ->
                        each.suffers() && each.avoidableNanos >= least ? each.avoidableNanos : 0)
                .thenComparingLong(each -> each.captured.waitNanos())
                .reversed())
        .toList();
  }

  private static NamedThreads of(Kind kind, List<Integer> members, List<OfThread> threads) {
    List<OfThread> own = members.stream().map(threads::get).toList();
    return new NamedThreads(
        own.size() == 1 ? own.get(0).name() : "%s (%s threads)".formatted(kind.command, own.size()),
        kind.verdict,
        own.size(),
        own.stream().mapToLong(OfThread::swapIns).sum(),
        own.stream().mapToLong(OfThread::misses).sum(),
        own.stream().mapToLong(OfThread::avoidableNanos).sum(),
        Times.sum(own.stream().map(OfThread::captured)),
        Times.sum(own.stream().map(OfThread::replayed)),
        List.copyOf(members));
  }

  boolean suffers() {
    return verdict != null && verdict.isLoss();
  }

  static long capturedWait(List<NamedThreads> groups) {
    return groups.stream().mapToLong(each -> each.captured.waitNanos()).sum();
  }

  /** The groups that have at least a share of the captured wait. */
  static List<NamedThreads> withShare(List<NamedThreads> groups, double share) {
    double least = share * (double) capturedWait(groups);
    return groups.stream().filter(each -> each.captured.waitNanos() >= least).toList();
  }
}
