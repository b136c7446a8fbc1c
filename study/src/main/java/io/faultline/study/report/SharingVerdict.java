package io.faultline.study.report;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Locale;
import org.apache.commons.math3.stat.inference.TTest;

/** What sharing readahead state does to a time, judged from a few pairs of runs. */
public enum SharingVerdict {
  SLOWER,
  FASTER,
  SAME,
  UNDECIDED;

  /** With fewer seeds, the variation between seeds is unknown. */
  public static final int FEWEST_SEEDS = 3;

  /** From this factor on, an effect is large. One seed can decide only a large effect. */
  public static final double LARGE = 1.1;

  /** A smaller factor is no effect. */
  private static final double SMALLEST = 1.02;

  /** Two times are not the same if any seed separates them by this factor. */
  private static final double WIDEST_SAME = 1.05;

  private static final double LEVEL = 0.05;

  /** Takes the positive times of each seed. The first seed is that of the run that is shown. */
  public static SharingVerdict of(double[] shared, double[] own) {
    double[] logs = new double[shared.length];
    Arrays.setAll(logs, seed -> Math.log(shared[seed] / own[seed]));
    double mean = Arrays.stream(logs).average().orElseThrow();
    if (Math.abs(mean) < Math.log(SMALLEST)) {
      return Arrays.stream(logs).allMatch(each -> Math.abs(each) < Math.log(WIDEST_SAME))
          ? SAME
          : UNDECIDED;
    }
    boolean holds =
        logs.length < FEWEST_SEEDS
            ? Math.abs(mean) >= Math.log(LARGE)
            : isAbove(shared, own) || isAbove(own, shared) || new TTest().tTest(0, logs, LEVEL);
    // The sentence has the figures of the first seed, so these must show the effect.
    if (!holds || Math.signum(mean) * logs[0] < Math.log(SMALLEST) / 2) {
      return UNDECIDED;
    }
    return mean > 0 ? SLOWER : FASTER;
  }

  private static boolean isAbove(double[] high, double[] low) {
    return Arrays.stream(high).min().orElseThrow()
        > SMALLEST * Arrays.stream(low).max().orElseThrow();
  }

  /** The factor between two times, at least 1, given their ratio. */
  public static double factor(double ratio) {
    return Math.max(ratio, 1 / ratio);
  }

  public boolean hasDirection() {
    return this == SLOWER || this == FASTER;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
