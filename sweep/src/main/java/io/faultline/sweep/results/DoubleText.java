package io.faultline.sweep.results;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;

/** Formats the numbers of {@code results.csv}, with the same digits on every JDK. */
final class DoubleText {

  private static final double MIN_PLAIN = 1e-4;
  static final double MAX_PLAIN = 1e16;

  private DoubleText() {}

  /** The shortest text that identifies the value, such as 3, 0.25 or 1e-05. */
  static String of(double value) {
    String sign = Double.doubleToRawLongBits(value) < 0 ? "-" : "";
    return sign + unsigned(Math.abs(value));
  }

  /** Like {@link #of}, but 3 is written as 3.0. */
  static String withFraction(double value) {
    return isPlainInteger(value) ? of(value) + ".0" : of(value);
  }

  private static boolean isPlainInteger(double value) {
    return value == Math.rint(value) && Math.abs(value) < MAX_PLAIN;
  }

  private static String unsigned(double value) {
    if (isPlainInteger(value)) {
      return Long.toString((long) value);
    }
    if (!Double.isFinite(value)) {
      return Double.isNaN(value) ? "nan" : "inf";
    }
    // Double.toString sometimes prints more digits before JDK 19.
    BigDecimal decimal = new BigDecimal(NumberOutput.toString(value, true)).stripTrailingZeros();
    if (value >= MIN_PLAIN && value < MAX_PLAIN) {
      return decimal.toPlainString();
    }
    int exponent = decimal.precision() - decimal.scale() - 1;
    return decimal.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }
}
