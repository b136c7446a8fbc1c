package io.faultline.study.grade;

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

  /** The effect of sharing readahead state, which {@code run} judges from a few seeds. */
  public static final Rule SHARING = ofLogarithms(0.02);

  /** Two times are not the same if any one seed separates them by this much. */
  public static final Rule SAME_SEED = ofLogarithms(0.05);

  /** An effect that one seed can decide. */
  public static final Rule ONE_SEED = ofLogarithms(0.1);

  /** A smaller share of a capture's wait is not worth a change to the whole machine. */
  public static final Rule REPLAY = ofMeans(0.1).withModelError(0.05);

  /** Which averages of two samples are compared. */
  public enum Averaging {
    /** Arithmetic means, or harmonic means for a rate, tested by a permutation test. */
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

  /** The smallest effect on the scale of the averages: a share, or the logarithm of a ratio. */
  public double smallestSize() {
    return averaging == Averaging.LOGARITHMS ? Math.log(1 + smallestEffect) : smallestEffect;
  }

  /** Whether a size on the scale of the averages, in either direction, is below the smallest. */
  public boolean isSmall(double size) {
    return Math.abs(size) < smallestSize();
  }

  /** Whether a change, as a share of the base, reaches the smallest effect. */
  public boolean isLarge(double change) {
    return change != 0 && Math.abs(change) >= smallestEffect;
  }

  /** Whether a change, as a share of the base, is larger than the model error. */
  public boolean exceedsError(double change) {
    return Math.abs(change) > modelError;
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
