package io.faultline.config;

/**
 * Functions to twelve digits, from a table and the first terms of their series around its entries.
 * They are short enough for the processor to work on several draws at once.
 */
final class NearMath {

  private static final int BITS = 8;
  private static final int STEPS = 1 << BITS;
  private static final int FRACTION_BITS = 52;
  private static final double LOG_2 = Math.log(2);

  /** At the middles of the steps from 1 to 2. */
  private static final double[] LOGS = new double[STEPS];

  private static final double[] INVERSES = new double[STEPS];

  /** At the middles of the steps of a turn. */
  private static final double[] COSINES = new double[STEPS];

  private static final double[] SINES = new double[STEPS];

  /** Of two, at the steps from 0 to 1. */
  private static final double[] POWERS = new double[STEPS];

  static {
    for (int step = 0; step < STEPS; step++) {
      double middle = (step + 0.5) / STEPS;
      LOGS[step] = Math.log(1 + middle);
      INVERSES[step] = 1 / (1 + middle);
      COSINES[step] = Math.cos(2 * Math.PI * middle);
      SINES[step] = Math.sin(2 * Math.PI * middle);
      POWERS[step] = Math.exp(LOG_2 * step / STEPS);
    }
  }

  private NearMath() {}

  /** The natural logarithm of a number from 2^-53 to 1. */
  static double log(double x) {
    if (x > 0.999) { // the terms below would cancel each other
      return Math.log(x);
    }
    long bits = Double.doubleToRawLongBits(x);
    int exponent = (int) (bits >>> FRACTION_BITS) - Double.MAX_EXPONENT;
    int step = (int) (bits >>> (FRACTION_BITS - BITS)) & (STEPS - 1);
    double r = x * powerOfTwo(-exponent) * INVERSES[step] - 1;
    return exponent * LOG_2 + LOGS[step] + r * (1 - r * (0.5 - r * (1.0 / 3 - r * 0.25)));
  }

  /** The cosine of a share of a full turn, from 0 to below 1. */
  static double cosOfTurn(double share) {
    int step = (int) (share * STEPS);
    double d = (share * STEPS - step - 0.5) * (2 * Math.PI / STEPS);
    double square = d * d;
    return COSINES[step] * (1 - square * (0.5 - square * (1.0 / 24)))
        - SINES[step] * d * (1 - square * (1.0 / 6 - square * (1.0 / 120)));
  }

  /** e to a power from -100 to 100. */
  static double exp(double x) {
    double steps = Math.rint(x * (STEPS / LOG_2));
    double r = x - steps * (LOG_2 / STEPS);
    int whole = (int) steps;
    return POWERS[whole & (STEPS - 1)]
        * powerOfTwo(whole >> BITS)
        * (1 + r * (1 + r * (0.5 + r * (1.0 / 6))));
  }

  /** {@link Math#round} of a number from 0 to 2^62, exactly. */
  static long round(double x) {
    return ((long) (2 * x) + 1) >>> 1;
  }

  private static double powerOfTwo(int exponent) {
    return Double.longBitsToDouble((long) (exponent + Double.MAX_EXPONENT) << FRACTION_BITS);
  }
}
