package io.faultline.study.report;

import com.fasterxml.jackson.annotation.JsonValue;
import io.faultline.study.grade.Rule;
import io.faultline.study.output.ChangeText;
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

  /** Takes the positive times of each seed. */
  public static SharingVerdict of(double[] shared, double[] own) {
    double[] logs = new double[shared.length];
    Arrays.setAll(logs, seed -> Math.log(shared[seed] / own[seed]));
    double mean = Arrays.stream(logs).average().orElseThrow();
    if (Rule.SHARING.isSmall(mean)) {
      return Arrays.stream(logs).allMatch(Rule.SAME_SEED::isSmall) ? SAME : UNDECIDED;
    }
    boolean holds =
        logs.length < FEWEST_SEEDS
            ? !Rule.ONE_SEED.isSmall(mean)
            : isAbove(shared, own)
                || isAbove(own, shared)
                || new TTest().tTest(0, logs, Rule.LEVEL);
    // The sentence has the mean times, so these must show the effect.
    double ofMeans = Math.log(Arrays.stream(shared).sum() / Arrays.stream(own).sum());
    if (!holds || Math.signum(mean) * ofMeans < Rule.SHARING.smallestSize() / 2) {
      return UNDECIDED;
    }
    return mean > 0 ? SLOWER : FASTER;
  }

  private static boolean isAbove(double[] high, double[] low) {
    return Arrays.stream(high).min().orElseThrow()
        > (1 + Rule.SHARING.smallestEffect()) * Arrays.stream(low).max().orElseThrow();
  }

  /** Whether a ratio of two times is large enough for one seed to decide. */
  public static boolean isLarge(double ratio) {
    return Rule.ONE_SEED.isLarge(ChangeText.factor(ratio) - 1);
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
