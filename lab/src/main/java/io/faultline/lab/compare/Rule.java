package io.faultline.lab.compare;

/**
 * How a difference is judged.
 *
 * @param smallestEffect a smaller change does not count, however certain it is; a share of the base
 * @param limitedByLock whether a lock limits either side, so that {@link #LOCK_ERROR} applies
 */
public record Rule(Averaging averaging, double smallestEffect, boolean limitedByLock) {

  /** Where a lock limits a side, a smaller change is within the error of the lock model. */
  public static final double LOCK_ERROR = 0.25;

  /** A p-value below this level is significant. */
  public static final double LEVEL = 0.05;

  /** The rule of {@code compare} and {@code report}. */
  public static final Rule COMPARE = ofMeans(0.01);

  /** Which averages of two samples are compared. */
  public enum Averaging {
    /** Arithmetic means, or harmonic means for a rate. */
    MEANS,
    /** Geometric means. The samples hold natural logarithms. */
    LOGARITHMS
  }

  public static Rule ofMeans(double smallestEffect) {
    return new Rule(Averaging.MEANS, smallestEffect, false);
  }

  public static Rule ofLogarithms(double smallestEffect) {
    return new Rule(Averaging.LOGARITHMS, smallestEffect, false);
  }

  /** This rule for two sides of which a lock may limit one. */
  public Rule withLockLimit(boolean limited) {
    return new Rule(averaging, smallestEffect, limited);
  }
}
