package io.faultline.study.capture;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;
import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.config.CaptureExperiment;
import io.faultline.trace.Capture;
import io.faultline.trace.SwapIn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A capture and its replay: the key {@code capture} of {@code summary.json}.
 *
 * @param waitNanos the time that all threads spend in swap-ins in the replay
 * @param threadNanos the replayed times of all threads, added up
 * @param sequentialNanos the same for the threads that read in order; null if there are none
 * @param threads the thread with the largest loss first, and then by their waits
 * @param lacks what is missing from the capture
 */
public record CaptureSummary(
    @Measured(value = NANOS, better = LOWER, speed = true) long waitNanos,
    @Measured(value = NANOS, better = LOWER, speed = true) long threadNanos,
    @Measured(value = NANOS, better = LOWER, speed = true) @Nullable Long sequentialNanos,
    List<OfThread> threads,
    List<String> lacks) {

  /**
   * One thread. Everything but {@code replayed} is from the capture.
   *
   * @param verdict null if it has too few swap-ins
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
      return verdict == Verdict.TRAPPED || verdict == Verdict.SCATTERED;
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
      @Measured(value = NANOS, better = LOWER, speed = true) long waitNanos) {}

  /** Empty unless the run replayed a capture. */
  public static Optional<CaptureSummary> of(MachineReport report) {
    return CaptureExperiment.in(report.experiment()).map(capture -> of(capture, report));
  }

  private static CaptureSummary of(Capture capture, MachineReport report) {
    List<OfThread> threads =
        IntStream.range(0, capture.threads().size())
            .mapToObj(thread -> of(capture, thread, report.tasks().get(thread).record()))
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
        new CaptureExperiment(capture).lacks());
  }

  private static OfThread of(Capture capture, int thread, TaskRecord replay) {
    List<SwapIn> swapIns = capture.swapIns(thread);
    ThreadDiagnosis diagnosis = new ThreadDiagnosis(capture, thread);
    return new OfThread(
        capture.threads().get(thread).name(),
        diagnosis.verdict(),
        swapIns.size(),
        swapIns.stream().filter(SwapIn::missed).count(),
        diagnosis.streams(),
        diagnosis.sequentialShare(),
        diagnosis.avoidableNanos(),
        new Times(
            swapIns.get(swapIns.size() - 1).endNanos() - swapIns.get(0).startNanos(),
            swapIns.stream().mapToLong(SwapIn::nanos).sum()),
        new Times(replay.virtualNanos(), Math.max(0, replay.virtualNanos() - replay.sleptNanos())));
  }
}
