package io.faultline.lab.compare;

import io.faultline.lab.compare.Statistics.Difference;
import io.faultline.lab.compare.Statistics.Interval;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The judgment of a difference between two samples. Every command takes its verdicts from here.
 *
 * @param change a share of the base; infinite if only the base is 0, and NaN if a sample is empty
 * @param interval the 95 % confidence interval of the change; empty with too few seeds, or if only
 *     the base is 0
 * @param p NaN unless the difference was tested
 * @param adjustedP the p-value after the correction for other comparisons; see {@link #corrected}
 */
public record Effect(
    double change,
    Optional<Interval> interval,
    double p,
    double adjustedP,
    Basis basis,
    Rule rule) {

  /** For two sides that cannot be compared. */
  static final Effect NONE =
      new Effect(
          Double.NaN, Optional.empty(), Double.NaN, Double.NaN, Basis.TOO_FEW_SEEDS, Rule.COMPARE);

  /** A narrower confidence interval is a rounding error. */
  private static final double NO_WIDTH = 1e-12;

  /** What a judgment rests on. */
  public enum Basis {
    /** The difference varies between seeds, and a t-test was made. */
    TESTED,
    /** Every seed gave the same difference, so there is nothing to test. */
    DETERMINISTIC,
    /** Fewer than two seeds have a value. */
    TOO_FEW_SEEDS
  }

  /** Compares two samples with the same seeds, by Student's test of the pairs. */
  public static Effect between(Sample base, Sample other, Rule rule) {
    return between(base, other, true, rule);
  }

  /**
   * Compares two samples.
   *
   * @param paired whether both have the same seeds; otherwise Welch's test is used
   */
  public static Effect between(Sample base, Sample other, boolean paired, Rule rule) {
    boolean logarithms = rule.averaging() == Rule.Averaging.LOGARITHMS;
    Optional<Difference> relative =
        logarithms ? other.minus(base, paired).map(Effect::exponential) : other.from(base, paired);
    Optional<Difference> test = relative.or(() -> other.minus(base, paired));
    double ofAverages =
        logarithms
            ? Math.expm1(other.average() - base.average())
            : relativeChange(base.average(), other.average());
    double p = test.filter(Effect::varies).map(Difference::p).orElse(Double.NaN);
    return new Effect(
        relative.map(Difference::mean).orElse(ofAverages),
        relative.map(Difference::interval),
        p,
        p,
        test.isEmpty() ? Basis.TOO_FEW_SEEDS : Double.isNaN(p) ? Basis.DETERMINISTIC : Basis.TESTED,
        rule);
  }

  /** Applies Holm's correction to a family of comparisons. Only the tested ones count. */
  public static List<Effect> corrected(List<Effect> family) {
    double[] adjusted = Statistics.holm(family.stream().mapToDouble(Effect::p).toArray());
    return IntStream.range(0, adjusted.length)
        .mapToObj(i -> family.get(i).withAdjustedP(adjusted[i]))
        .toList();
  }

  /** Whether a test found the difference. A deterministic difference is not tested. */
  public boolean isSignificant() {
    return adjustedP < Rule.LEVEL;
  }

  public boolean isDeterministic() {
    return basis == Basis.DETERMINISTIC;
  }

  /** Whether the change reaches the smallest effect of the rule. */
  public boolean isLarge() {
    return change != 0 && Math.abs(change) >= rule.smallestEffect();
  }

  /** Whether the lock model cannot establish the change, however well the seeds agree. */
  public boolean isWithinLockError() {
    return rule.limitedByLock() && change != 0 && Math.abs(change) < Rule.LOCK_ERROR;
  }

  /** Whether the emulation is too inexact to establish the change. */
  public boolean isWithinModelError() {
    return change != 0 && Math.abs(change) <= rule.modelError();
  }

  /** Whether the change is large, beyond both errors, and significant or deterministic. */
  public boolean counts() {
    return isLarge()
        && !isWithinLockError()
        && !isWithinModelError()
        && (isSignificant() || isDeterministic());
  }

  /** A p-value for ranking: 0 for a deterministic change, and 1 without a change or a test. */
  public double rankingP() {
    return basis == Basis.TESTED ? adjustedP : isDeterministic() && change != 0 ? 0 : 1;
  }

  static double relativeChange(double base, double other) {
    return base == other ? 0 : (other - base) / Math.abs(base);
  }

  private Effect withAdjustedP(double adjusted) {
    return new Effect(change, interval, p, adjusted, basis, rule);
  }

  private static boolean varies(Difference difference) {
    Interval interval = difference.interval();
    return interval.high() - interval.low() > NO_WIDTH;
  }

  private static Difference exponential(Difference ofLogarithms) {
    Interval interval = ofLogarithms.interval();
    return new Difference(
        Math.expm1(ofLogarithms.mean()),
        new Interval(Math.expm1(interval.low()), Math.expm1(interval.high())),
        ofLogarithms.p());
  }
}
