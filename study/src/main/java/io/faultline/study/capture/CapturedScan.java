package io.faultline.study.capture;

import io.faultline.actors.machine.RunLengths;
import io.faultline.protocol.SwapEntry;
import io.faultline.study.capture.Streams.Step;
import io.faultline.trace.Capture;
import io.faultline.trace.SwapIn;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The busiest thread of a capture that reads in order, and what it has to contend with.
 *
 * @param runLength the {@link RunLengths#typical typical} run among the pages that it read in
 *     order. A capture has no slot for a page that the thread skipped, so such a page ends a run.
 * @param randomThreads those that swapped pages in at random while it ran
 */
public record CapturedScan(String thread, int runLength, int randomThreads) {

  /** A thread with a smaller share of the scan's swap-ins hardly disturbs it. */
  private static final double LEAST_SHARE = 0.1;

  /** Empty if no thread reads in order. */
  public static Optional<CapturedScan> in(Capture capture) {
    return IntStream.range(0, capture.threads().size())
        .filter(thread -> isJudged(capture.swapIns(thread)) && !isRandom(capture.swapIns(thread)))
        .boxed()
        .max(Comparator.comparingInt(thread -> capture.swapIns(thread).size()))
        .map(thread -> of(capture, thread));
  }

  private static CapturedScan of(Capture capture, int thread) {
    List<SwapIn> scan = capture.swapIns(thread);
    long from = scan.get(0).startNanos();
    long to = scan.get(scan.size() - 1).endNanos();
    long rivals =
        IntStream.range(0, capture.threads().size())
            .mapToObj(capture::swapIns)
            .filter(other -> isJudged(other) && isRandom(other))
            .mapToLong(
                other ->
                    other.stream()
                        .filter(each -> each.endNanos() > from && each.startNanos() < to)
                        .count())
            .filter(meanwhile -> meanwhile >= LEAST_SHARE * scan.size())
            .count();
    return new CapturedScan(capture.threads().get(thread).name(), runLength(scan), (int) rivals);
  }

  private static boolean isJudged(List<SwapIn> swapIns) {
    return swapIns.size() >= Streams.SHORTEST;
  }

  private static boolean isRandom(List<SwapIn> swapIns) {
    return ThreadDiagnosis.isRandom(
        Streams.of(swapIns).stream().mapToLong(List::size).sum(), swapIns.size());
  }

  private static int runLength(List<SwapIn> scan) {
    Map<SwapIn.Region, NavigableMap<Long, SwapIn.Slot>> regions = new LinkedHashMap<>();
    Streams.of(scan).stream()
        .flatMap(List::stream)
        .map(Step::swapIn)
        .forEach(
            each -> {
              // A large folio is aligned in its mapping and on swap.
              long first = each.page() & -each.folioPages();
              SwapIn.Slot slot = each.slot().block(each.folioPages());
              for (int i = 0; i < each.folioPages(); i++) {
                regions
                    .computeIfAbsent(each.region(), any -> new TreeMap<>())
                    .putIfAbsent(first + i, new SwapIn.Slot(slot.area(), slot.offset() + i));
              }
            });
    RunLengths lengths = new RunLengths();
    for (NavigableMap<Long, SwapIn.Slot> slots : regions.values()) {
      LongStream.Builder entries = LongStream.builder();
      slots.forEach(
          (page, slot) -> {
            entries.add(SwapEntry.of(slot.area(), slot.offset()));
            if (!slots.containsKey(page + 1)) {
              entries.add(SwapEntry.NONE);
            }
          });
      lengths.add(entries.build().toArray());
    }
    return (int) lengths.typical();
  }
}
