package io.faultline.lab.advise;

/**
 * How far emulated elapsed times are from those of a real kernel, as shares of the real time.
 *
 * @param median half of the times have a smaller error; a gain must exceed it to be recommended
 * @param ninetiethPercentile nine times in ten have a smaller error
 */
record ModelError(double median, double ninetiethPercentile) {

  /**
   * Source: the timed recordings of the generated machines that were held out, so that nothing in
   * the model was fitted to them. docs/accuracy.md has the method.
   */
  static final ModelError MEASURED = new ModelError(0.088, 0.38);

  /** This error as a threshold that no smaller gain passes. */
  ModelError atLeast(double gain) {
    return new ModelError(Math.max(gain, median), ninetiethPercentile);
  }

  /** Whether a relative change of time, in either direction, is too small to trust. */
  boolean covers(double change) {
    return Math.abs(change) <= median;
  }
}
