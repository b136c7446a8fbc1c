package io.faultline.config.pattern;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;

/** A smooth, positive function from 0 to 1 that is dear to compute, as cubic pieces. */
final class SmoothTable {

  static final int PIECES = 1024;

  /** Largest relative error: ten times what a piece may have in its middle, where it has most. */
  static final double ERROR = 1e-8;

  private final double[] coefficients = new double[4 * PIECES];

  SmoothTable(DoubleUnaryOperator function) {
    double[] at = new double[PIECES + 1];
    Arrays.setAll(at, i -> function.applyAsDouble((double) i / PIECES));
    Arrays.fill(coefficients, Double.NaN);
    for (int i = 1; i < PIECES - 1; i++) {
      double square = (at[i - 1] + at[i + 1]) / 2 - at[i];
      double cube = (at[i + 2] - at[i - 1]) / 6 + (at[i] - at[i + 1]) / 2;
      coefficients[4 * i] = at[i];
      coefficients[4 * i + 1] = at[i + 1] - at[i] - square - cube;
      coefficients[4 * i + 2] = square;
      coefficients[4 * i + 3] = cube;
      double middle = (i + 0.5) / PIECES;
      if (Math.abs(near(middle) / function.applyAsDouble(middle) - 1) > ERROR / 10) {
        coefficients[4 * i] = Double.NaN;
      }
    }
  }

  /**
   * The function's value within {@link #ERROR}, for 0 to below 1; NaN where the table is no good.
   */
  double near(double argument) {
    int piece = (int) (argument * PIECES);
    double t = argument * PIECES - piece;
    int at = 4 * piece;
    return coefficients[at]
        + t * (coefficients[at + 1] + t * (coefficients[at + 2] + t * coefficients[at + 3]));
  }
}
