package io.faultline.study.grade;

import java.util.Arrays;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.inference.TestUtils;

/**
 * What {@link Grading} needs to know about two samples of times.
 *
 * @param factor the larger mean divided by the smaller
 * @param nanos the larger mean
 * @param seeds of the side that has fewer
 * @param standardErrors the change of the logarithms divided by its standard error; 0 with one seed
 */
public record Shift(double factor, double nanos, int seeds, double standardErrors) {

  static final Shift UNKNOWN = new Shift(Double.NaN, Double.NaN, 0, Double.NaN);

  /** With more standard errors than this, the seeds differ only by rounding. */
  private static final double EXACT = 1e9;

  /** Takes a value for each seed. Both sides have the same seeds if they are {@code paired}. */
  public static Shift between(double[] before, double[] after, boolean paired) {
    double larger = Math.max(StatUtils.mean(before), StatUtils.mean(after));
    double smaller = Math.min(StatUtils.mean(before), StatUtils.mean(after));
    int seeds = Math.min(before.length, after.length);
    double t =
        seeds < 2 || larger == smaller
            ? 0
            : paired
                ? TestUtils.pairedT(logarithms(before), logarithms(after))
                : TestUtils.t(logarithms(before), logarithms(after));
    return new Shift(larger == smaller ? 1 : larger / smaller, larger, seeds, Math.abs(t));
  }

  /** The same for a rate, with the time over which it was measured. */
  public Shift lasting(double length) {
    return new Shift(factor, length, seeds, standardErrors);
  }

  boolean isDeterministic() {
    return standardErrors > EXACT;
  }

  /** A time of 0 has no logarithm, so it counts as 1 ns. */
  private static double[] logarithms(double[] values) {
    return Arrays.stream(values).map(value -> Math.log(value > 0 ? value : 1)).toArray();
  }
}
