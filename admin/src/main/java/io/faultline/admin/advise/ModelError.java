package io.faultline.admin.advise;

import io.faultline.study.grade.Rule;

/**
 * How far emulated elapsed times are from those of a real kernel, as shares of the real time.
 *
 * @param median half of the times have a smaller error; a gain must exceed it to be recommended
 * @param ninetiethPercentile nine times in ten have a smaller error
 */
record ModelError(double median, double ninetiethPercentile) {

  static final ModelError MEASURED = new ModelError(Rule.MODEL_ERROR, Rule.MODEL_ERROR_NINETIETH);

  /** This error as a threshold that no smaller gain passes. */
  ModelError atLeast(double gain) {
    return new ModelError(Math.max(gain, median), ninetiethPercentile);
  }

  /** Whether a relative change of time, in either direction, is too small to trust. */
  boolean covers(double change) {
    return Math.abs(change) <= median;
  }
}
