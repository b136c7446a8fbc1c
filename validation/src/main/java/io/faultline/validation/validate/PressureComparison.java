package io.faultline.validation.validate;

import io.faultline.study.runs.Observation.Stall;
import io.faultline.validation.record.TimedRun;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The machine's memory pressure in the recorded and the emulated runs of one setting.
 *
 * @param lengthEstimated whether a recorded run lacks the length of its measured phase
 * @param constant whether the setting is under constant pressure
 */
record PressureComparison(Share some, Share full, boolean lengthEstimated, boolean constant) {

  /** From this mean of the recorded PSI some on, a setting is under constant pressure. */
  static final double CONSTANT = 0.10;

  /**
   * The means of one kind of pressure over the runs, as fractions.
   *
   * @param errorPoints emulated minus recorded, in percentage points
   */
  record Share(double recorded, double emulated, double errorPoints) {}

  /**
   * The errors of one kind of pressure over all settings, without their signs.
   *
   * @param medianErrorPoints null if no setting was compared
   */
  record Summary(long settings, @Nullable Double medianErrorPoints, long within10Points) {

    static Summary of(List<Share> shares) {
      return new Summary(
          shares.size(),
          Errors.median(shares.stream().mapToDouble(share -> Math.abs(share.errorPoints()))),
          shares.stream().filter(share -> Math.abs(share.errorPoints()) <= 10).count());
    }
  }

  /** Null if one side has no pressure that can be compared. */
  static @Nullable PressureComparison of(
      List<TimedRun> runs, List<TimedOutcome> recorded, List<TimedOutcome> emulated) {
    List<Stall> real = stalls(recorded);
    List<Stall> ours = stalls(emulated);
    if (real.isEmpty() || ours.isEmpty()) {
      return null;
    }
    Share some = share(real, ours, Stall::some);
    return new PressureComparison(
        some,
        share(real, ours, Stall::full),
        !runs.stream().allMatch(TimedRun::isMeasured),
        some.recorded() >= CONSTANT);
  }

  /** Whether neither side stalled at all. */
  boolean hasNone() {
    return some.recorded() + some.emulated() == 0;
  }

  static List<Stall> stalls(List<TimedOutcome> runs) {
    return runs.stream().map(TimedOutcome::stall).filter(Objects::nonNull).toList();
  }

  private static Share share(List<Stall> real, List<Stall> ours, ToDoubleFunction<Stall> kind) {
    double recorded = real.stream().mapToDouble(kind).average().orElseThrow();
    double emulated = ours.stream().mapToDouble(kind).average().orElseThrow();
    return new Share(recorded, emulated, 100 * (emulated - recorded));
  }
}
