package io.faultline.study.compare;

/**
 * How a difference is judged.
 *
 * @param smallestEffect a smaller change does not count, however certain it is; a share of the base
 * @param limitedByLock whether a lock limits either side, so that {@link #LOCK_ERROR} applies
 * @param modelError a change of at most this share may not appear on a real kernel; 0 if the
 *     judgment is about the emulation only
 */
public record Rule(
    Averaging averaging, double smallestEffect, boolean limitedByLock, double modelError) {

  /**
   * At least half of the emulated times of the held-out machines are within this share of the real
   * time. docs/accuracy.md has the method. It decides which changes count, so it is frozen with the
   * grades. {@code HeadlineFiguresCampaignTest} fails if it no longer describes that set.
   */
  public static final double MODEL_ERROR = 0.058;

  /** Nine in ten of the same times have a smaller error. */
  public static final double MODEL_ERROR_NINETIETH = 0.24;

  /** Where a lock limits a side, a smaller change is within the error of the lock model. */
  public static final double LOCK_ERROR = 0.25;

  /** A p-value below this level is significant. */
  public static final double LEVEL = 0.05;

  /** The rule of {@code compare}, {@code curve} and {@code report}. */
  public static final Rule COMPARE = ofMeans(0.01);

  /** Which averages of two samples are compared. */
  public enum Averaging {
    /** Arithmetic means, or harmonic means for a rate, tested by {@link Significance}. */
    MEANS,
    /** Geometric means, tested by a t-test. The samples hold natural logarithms. */
    LOGARITHMS
  }

  public static Rule ofMeans(double smallestEffect) {
    return new Rule(Averaging.MEANS, smallestEffect, false, 0);
  }

  public static Rule ofLogarithms(double smallestEffect) {
    return new Rule(Averaging.LOGARITHMS, smallestEffect, false, 0);
  }

  /** This rule for two sides of which a lock may limit one. */
  public Rule withLockLimit(boolean limited) {
    return new Rule(averaging, smallestEffect, limited, modelError);
  }

  /** This rule for a verdict that is meant to hold on a real kernel. */
  public Rule withModelError(double error) {
    return new Rule(averaging, smallestEffect, limitedByLock, error);
  }
}
