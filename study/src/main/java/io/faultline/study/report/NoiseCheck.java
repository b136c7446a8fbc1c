package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Quantity.COUNT;

import io.faultline.actors.observe.Measured;
import io.faultline.config.Experiment;
import io.faultline.config.LatencySpread;
import io.faultline.study.output.ChangeText;
import io.faultline.study.output.Figures;
import io.faultline.study.output.ShellWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the difference between two sides needs drives with a constant latency.
 *
 * @param set the overrides that give the drives their ordinary noise
 * @param seeds the pairs of runs that were made with noise
 * @param factor the mean ratio of the slower side's time to the other's, without noise
 * @param noisyFactor the same with noise; below 1 if the sides have changed places
 */
public record NoiseCheck(
    List<String> set,
    @Measured(COUNT) int seeds,
    @Measured(COUNT) double factor,
    @Measured(COUNT) double noisyFactor,
    boolean vanishes) {

  /** The usual limit for {@link #seeds}. */
  public static final int SEEDS = 5;

  /** A difference vanishes if less than this share of it is left. */
  private static final double LEFT = 1.0 / 3;

  /**
   * Emulates both sides.
   *
   * @param <E> what a run can throw
   */
  public interface Ratio<E extends Exception> {
    /** The first one's time divided by the second one's; NaN if either has none. */
    double of(Experiment one, Experiment other) throws E;
  }

  /**
   * Repeats two sides with noise, and stops as soon as the difference has survived.
   *
   * @param ratio of the first side's time to the second's, without noise
   * @return empty if the difference is small, the sides have no constant drives in common, or a run
   *     has no time
   */
  public static <E extends Exception> Optional<NoiseCheck> of(
      Experiment one, Experiment other, double ratio, int mostSeeds, Ratio<E> runs) throws E {
    double factor = ChangeText.factor(ratio);
    Optional<Experiment> first = LatencySpread.ordinaryNoise(one);
    Optional<Experiment> second = LatencySpread.ordinaryNoise(other);
    if (!SharingVerdict.isLarge(ratio)
        || first.isEmpty()
        || second.isEmpty()
        || !overrides(one, first.get()).equals(overrides(other, second.get()))) {
      return Optional.empty();
    }
    double needed = mostSeeds * LEFT * (factor - 1);
    double excess = 0;
    int seeds = 0;
    while (seeds < mostSeeds && excess < needed) {
      long seed = one.seed() + seeds++;
      double noisy = runs.of(first.get().reseeded(seed), second.get().reseeded(seed));
      if (!Double.isFinite(noisy)) {
        return Optional.empty();
      }
      excess += (ratio > 1 ? noisy : 1 / noisy) - 1;
    }
    return Optional.of(
        new NoiseCheck(
            overrides(one, first.get()), seeds, factor, 1 + excess / seeds, excess < needed));
  }

  private static List<String> overrides(Experiment constant, Experiment noisy) {
    return noisy.devices().stream()
        .filter(drive -> !drive.equals(constant.device(drive.name())))
        .map(drive -> "devices." + drive.name() + ".spread=1")
        .toList();
  }

  /** The warning about a difference, which the subject names; empty if it survives. */
  public Optional<String> warning(String subject) {
    if (!vanishes) {
      return Optional.empty();
    }
    return Optional.of(
        "%s %s with the ordinary noise of a real drive. With %s, the mean factor falls from %s to %s (%s seeds)."
            .formatted(
                subject,
                noisyFactor < 1 && SharingVerdict.isLarge(noisyFactor)
                    ? "is reversed"
                    : "mostly vanishes",
                ShellWords.line(set.stream().flatMap(each -> Stream.of("--set", each)).toList()),
                Figures.decimal(factor, factor < 2 ? 2 : 1),
                Figures.decimal(noisyFactor, factor < 2 ? 2 : 1),
                seeds));
  }
}
