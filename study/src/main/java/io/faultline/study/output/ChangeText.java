package io.faultline.study.output;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Words a change. A ratio is the new time divided by the old one; a share is of the old value. */
public final class ChangeText {

  /** A smaller factor is easier to read as a percentage. */
  private static final double LEAST_FACTOR = 1.5;

  private ChangeText() {}

  /** The factor between two times, at least 1. */
  public static double factor(double ratio) {
    return Math.max(ratio, 1 / ratio);
  }

  /** Such as {@code is 2.0 times as fast} or {@code takes 12.5 % more time}. */
  public static String predicate(double ratio) {
    if (factor(ratio) < LEAST_FACTOR) {
      return "takes "
          + Figures.percent(Math.abs(ratio - 1))
          + (ratio < 1 ? " less" : " more")
          + " time";
    }
    String times = Figures.decimal(factor(ratio), 1) + " times";
    return ratio < 1 ? "is " + times + " as fast" : "takes " + times + " as long";
  }

  /** Such as {@code 12 % faster}. A gain and a loss by the same factor get the same number. */
  public static String speed(double ratio) {
    double factor = factor(ratio);
    if (factor < 1.0005) {
      return "no change";
    }
    return size(factor) + direction(ratio);
  }

  /** A factor of at least 1, such as {@code 12 %} or {@code 3.1 times}. */
  public static String size(double factor) {
    return factor >= LEAST_FACTOR ? rounded(factor) + " times" : rounded(100 * (factor - 1)) + " %";
  }

  /** For a narrow column, such as {@code 1.3x slower}. */
  public static String briefSpeed(double ratio) {
    String factor = Figures.decimal(factor(ratio), 1);
    return factor.equals("1.0") ? "same" : factor + "x" + direction(ratio);
  }

  /** A gain for a ranking, which needs two decimals, such as {@code 1.25}. */
  public static String speedup(double ratio) {
    return Figures.decimal(1 / ratio, 2);
  }

  /** Such as {@code 12 % longer} or {@code 3.5 times as long}. */
  public static String length(double ratio) {
    return ratio >= 2
        ? rounded(ratio) + " times as long"
        : rounded(100 * Math.abs(ratio - 1)) + (ratio < 1 ? " % less" : " % longer");
  }

  /** For any metric, such as {@code 12.5 % lower} or {@code 40 times as high}. */
  public static String level(double share) {
    if (share >= 9) {
      return rounded(1 + share) + " times as high";
    }
    return Figures.percent(Math.abs(share)) + (share < 0 ? " lower" : " higher");
  }

  /** A share with its sign, which is left out if the share is printed as 0; a dash for null. */
  public static String signed(@Nullable Double share) {
    return share == null
        ? "-"
        : String.format(Locale.ROOT, Math.abs(share) < 10 ? "%+.1f %%" : "%+.0f %%", 100 * share)
            .replaceFirst("^[+-](?=0\\.0 )", "");
  }

  private static String direction(double ratio) {
    return ratio > 1 ? " slower" : " faster";
  }

  private static String rounded(double number) {
    return Figures.decimal(number, number < 10 ? 1 : 0);
  }
}
