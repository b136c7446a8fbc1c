package io.faultline.study.capture;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;
import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.config.CaptureExperiment;
import io.faultline.trace.Capture;
import io.faultline.trace.SwapIn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A capture and its replay: the key {@code capture} of {@code summary.json}.
 *
 * @param waitNanos the time that all threads spend in swap-ins in the replay
 * @param threadNanos the replayed times of all threads, added up
 * @param sequentialNanos the same for the threads that read in order; null if there are none
 * @param threads the thread with the largest loss first, and then by their waits
 * @param lacks what is missing from the capture
 * @param faithful 1 if the replay passes its {@link ReplayCheck}, and 0 if not; null without a
 *     check
 * @param answer null for one of the many runs of a study
 */
public record CaptureSummary(
    @Measured(value = NANOS, better = LOWER, speed = true) long waitNanos,
    @Measured(value = NANOS, better = LOWER, speed = true) long threadNanos,
    @Measured(value = NANOS, better = LOWER, speed = true) @Nullable Long sequentialNanos,
    List<OfThread> threads,
    List<String> lacks,
    @Measured(SHARE) @Nullable Integer faithful,
    @JsonUnwrapped @Nullable CaptureAnswer answer) {

  /** The metric that carries the check into tables of runs. */
  public static final String FAITHFUL = "capture.faithful";

  /**
   * One thread. Everything but {@code replayed} is from the capture.
   *
   * @param verdict null if it has too few swap-ins, or if the capture lacks the facts
   * @param avoidableNanos what full windows in the order of its pages would have saved
   */
  public record OfThread(
      String name,
      @Nullable Verdict verdict,
      @Measured(COUNT) long swapIns,
      @Measured(COUNT) long misses,
      @Measured(COUNT) int streams,
      @Measured(SHARE) double sequentialShare,
      @Measured(NANOS) long avoidableNanos,
      Times captured,
      Times replayed) {

    boolean suffers() {
      return verdict != null && verdict.isLoss();
    }

    boolean isSequential() {
      return suffers() || verdict == Verdict.HEALTHY;
    }
  }

  /**
   * The time from a thread's first swap-in to the end of its last, and the part that it spent in
   * them.
   */
  public record Times(
      @Measured(value = NANOS, better = LOWER, speed = true) long elapsedNanos,
      @Measured(value = NANOS, better = LOWER, speed = true) long waitNanos) {
    static Times sum(Stream<Times> times) {
      return times.reduce(
          new Times(0, 0),
          (a, b) -> new Times(a.elapsedNanos + b.elapsedNanos, a.waitNanos + b.waitNanos));
    }
  }

  /** Empty unless the run replayed a capture. */
  public static Optional<CaptureSummary> of(MachineReport report) {
    return CaptureExperiment.in(report.experiment())
        .map(capture -> of(capture, Replay.of(report), Optional.empty(), null));
  }

  /** The summary of a replay. See {@link #threads(Capture, Replay, Optional)} for the control. */
  public static CaptureSummary of(
      Capture capture, Replay replay, Optional<Replay> control, @Nullable CaptureAnswer answer) {
    List<OfThread> threads =
        threads(capture, replay, control).stream()
            .sorted(
                Comparator.comparingLong(
                        (OfThread each) -> each.suffers() ? each.avoidableNanos() : 0)
                    .thenComparingLong(each -> each.captured().waitNanos())
                    .reversed())
            .toList();
    return new CaptureSummary(
        threads.stream().mapToLong(each -> each.replayed().waitNanos()).sum(),
        threads.stream().mapToLong(each -> each.replayed().elapsedNanos()).sum(),
        threads.stream()
            .filter(OfThread::isSequential)
            .map(each -> each.replayed().elapsedNanos())
            .reduce(Long::sum)
            .orElse(null),
        threads,
        new CaptureExperiment(capture).lacks(),
        answer == null ? null : answer.check().faithful() ? 1 : 0,
        answer);
  }

  /**
   * The threads in the order of the capture.
   *
   * @param control a replay with a readahead state for each thread; without it, a thread that looks
   *     scattered counts as scattered
   */
  public static List<OfThread> threads(Capture capture, Replay replay, Optional<Replay> control) {
    boolean vmaReadahead = new CaptureExperiment(capture).usesVmaReadahead();
    boolean judged = capture.doubts().isEmpty();
    List<OfThread> threads = new ArrayList<>();
    for (int thread = 0; thread < capture.threads().size(); thread++) {
      List<SwapIn> swapIns = capture.swapIns(thread);
      ThreadDiagnosis diagnosis = new ThreadDiagnosis(capture, thread, vmaReadahead);
      long misses = swapIns.stream().filter(SwapIn::missed).count();
      long saved = control.isEmpty() ? 0 : misses - control.get().misses().get(thread);
      threads.add(
          new OfThread(
              capture.threads().get(thread).name(),
              judged ? diagnosis.verdict(saved) : null,
              swapIns.size(),
              misses,
              diagnosis.streams(),
              diagnosis.sequentialShare(),
              diagnosis.avoidableNanos(),
              new Times(
                  swapIns.get(swapIns.size() - 1).endNanos() - swapIns.get(0).startNanos(),
                  swapIns.stream().mapToLong(SwapIn::nanos).sum()),
              replay.times().get(thread)));
    }
    return threads;
  }
}
