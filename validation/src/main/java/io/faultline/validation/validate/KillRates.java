package io.faultline.validation.validate;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.BetaDistribution;
import org.apache.commons.math3.distribution.HypergeometricDistribution;
import org.apache.commons.math3.util.MathArrays;
import org.jspecify.annotations.Nullable;

/**
 * How often the kernel and the emulator kill.
 *
 * @param p of Fisher's exact test, as twice the smaller tail. Runs are compared only within their
 *     setting, so a setting that always kills on both sides adds nothing.
 */
record KillRates(Rate recorded, Rate emulated, double p) {

  private static final double LEVEL = 0.05;

  /** Runs with a kill, and the 95 % Clopper-Pearson interval of their share. */
  record Rate(int kills, int runs, double low, double high) {

    static Rate of(int kills, int runs) {
      return new Rate(
          kills,
          runs,
          kills == 0 ? 0 : betaQuantile(kills, runs - kills + 1, LEVEL / 2),
          kills == runs ? 1 : betaQuantile(kills + 1, runs - kills, 1 - LEVEL / 2));
    }

    private static double betaQuantile(int alpha, int beta, double share) {
      return new BetaDistribution(alpha, beta).inverseCumulativeProbability(share);
    }
  }

  /** The runs of one setting. */
  record Counts(int recordedKills, int recordedRuns, int emulatedKills, int emulatedRuns) {

    /** Counts the runs with any kill. */
    static Counts of(List<TimedOutcome> recorded, List<TimedOutcome> emulated) {
      return of(recorded, emulated, run -> !run.victims().isEmpty());
    }

    private static Counts of(
        List<TimedOutcome> recorded, List<TimedOutcome> emulated, Predicate<TimedOutcome> killed) {
      return new Counts(
          (int) recorded.stream().filter(killed).count(),
          recorded.size(),
          (int) emulated.stream().filter(killed).count(),
          emulated.size());
    }

    /** The chance of each number of emulated kills, if both sides have the same rate. */
    private double[] chances() {
      int kills = recordedKills + emulatedKills;
      HypergeometricDistribution shares =
          new HypergeometricDistribution(null, recordedRuns + emulatedRuns, kills, emulatedRuns);
      double[] chances = new double[Math.min(kills, emulatedRuns) + 1];
      Arrays.setAll(chances, shares::probability);
      return chances;
    }
  }

  /** The rates over some settings; null if there is none. */
  static @Nullable KillRates of(List<Counts> settings) {
    return settings.isEmpty()
        ? null
        : new KillRates(
            Rate.of(
                settings.stream().mapToInt(Counts::recordedKills).sum(),
                settings.stream().mapToInt(Counts::recordedRuns).sum()),
            Rate.of(
                settings.stream().mapToInt(Counts::emulatedKills).sum(),
                settings.stream().mapToInt(Counts::emulatedRuns).sum()),
            pValue(settings));
  }

  private static double pValue(List<Counts> settings) {
    double[] chances =
        settings.stream().map(Counts::chances).reduce(new double[] {1}, MathArrays::convolve);
    int seen = settings.stream().mapToInt(Counts::emulatedKills).sum();
    double atMost = Arrays.stream(chances, 0, seen + 1).sum();
    double atLeast = Arrays.stream(chances, seen, chances.length).sum();
    return Math.min(1, 2 * Math.min(atMost, atLeast));
  }

  /** Whether chance is an unlikely cause of the difference. */
  boolean differ() {
    return p < LEVEL;
  }

  /**
   * Whether both sides kill the same processes in at least half of their runs, and none at
   * significantly different rates. The test alone would accept any outcome of a few runs.
   */
  static boolean agree(List<TimedOutcome> recorded, List<TimedOutcome> emulated) {
    return TimedOutcome.mostlyKilled(recorded).equals(TimedOutcome.mostlyKilled(emulated))
        && Stream.concat(recorded.stream(), emulated.stream())
            .flatMap(run -> run.killed().stream())
            .distinct()
            .map(name -> Counts.of(recorded, emulated, run -> run.killed().contains(name)))
            .allMatch(counts -> pValue(List.of(counts)) >= LEVEL);
  }
}
