package io.faultline.study.capture;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.faultline.config.Experiment;
import io.faultline.study.output.Evidence;
import io.faultline.study.output.Figures;
import io.faultline.trace.Capture;
import io.faultline.trace.SwapIn;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a replay with the captured settings reproduces its capture, which is the condition for
 * every prediction. A trap can begin or end by chance, so the closest of several seeds counts.
 *
 * @param capturedNanos the wait of all threads
 * @param replayedNanos the same in the closest replay; null if a replay did not finish
 * @param reason why it is not faithful, in sentences; null if it is
 */
public record ReplayCheck(
    boolean faithful,
    int seeds,
    long capturedNanos,
    @Nullable Long replayedNanos,
    @Nullable String reason,
    @JsonIgnore Optional<Replay> closest) {

  /** The largest relative error of a wait. */
  private static final double CLOSE = 0.25;

  /**
   * Errors can cancel out, so each group with this share of the wait is checked too, and so is the
   * one that loses most.
   */
  private static final double MAJOR = 0.2;

  private record Wait(String who, long captured, long replayed) {
    double error() {
      return Math.abs((double) (replayed - captured)) / (double) Math.max(1, captured);
    }
  }

  /** Checks the replays of several seeds. */
  public static ReplayCheck of(Capture capture, List<Replay> replays) {
    List<NamedThreads> groups =
        NamedThreads.of(capture, CaptureSummary.threads(capture, replays.get(0), Optional.empty()));
    Replay closest =
        Collections.min(
            replays,
            Comparator.comparingDouble(
                each -> waits(groups, each).mapToDouble(Wait::error).max().orElseThrow()));
    Optional<String> reason =
        capture.doubts().isEmpty()
            ? waits(groups, closest)
                .filter(each -> each.error() > CLOSE)
                .findFirst()
                .map(
                    each ->
                        "%s waited %s in the capture, but %s in the replay."
                            .formatted(
                                each.who,
                                Figures.duration(each.captured),
                                Figures.duration(each.replayed)))
            : Optional.of(String.join(" ", capture.doubts()));
    return new ReplayCheck(
        reason.isEmpty(),
        replays.size(),
        NamedThreads.capturedWait(groups),
        closest.waitNanos(),
        reason.orElse(null),
        Optional.of(closest));
  }

  /** The check of a capture whose replay had a kill or failed. */
  public static ReplayCheck unfinished(Capture capture, int seeds, String problem) {
    return new ReplayCheck(
        false,
        seeds,
        capture.swapIns().stream().mapToLong(SwapIn::nanos).sum(),
        null,
        "The replay did not finish: " + problem + ".",
        Optional.empty());
  }

  private static Stream<Wait> waits(List<NamedThreads> groups, Replay replay) {
    return Stream.concat(
        Stream.of(new Wait("The threads", NamedThreads.capturedWait(groups), replay.waitNanos())),
        Stream.concat(
                groups.stream().limit(1).filter(NamedThreads::suffers),
                NamedThreads.withShare(groups, MAJOR).stream())
            .map(
                each ->
                    new Wait(
                        each.name(),
                        each.captured().waitNanos(),
                        replay.timesOf(each).waitNanos())));
  }

  /** The evidence of an experiment that replays this capture. */
  public Evidence evidenceOf(Experiment experiment) {
    return Evidence.of(experiment).with(new Evidence.Replayed(experiment.name(), faithful, reason));
  }
}
