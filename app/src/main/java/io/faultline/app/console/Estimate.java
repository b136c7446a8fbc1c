package io.faultline.app.console;

/**
 * The time that some work will still take.
 *
 * @param early whether so little is known that the time is only a lower limit
 */
record Estimate(double nanos, boolean early) {

  Estimate plus(long moreNanos) {
    return new Estimate(nanos + moreNanos, early);
  }

  /** Such as "about 25 s" or "at least 4 min". */
  String inWords() {
    double seconds = nanos / 1e9;
    String time;
    if (seconds < 120) {
      time = rounded(seconds, seconds < 20 ? 1 : 5) + " s";
    } else if (seconds < 2 * 3600) {
      time = rounded(seconds / 60, seconds < 20 * 60 ? 1 : 5) + " min";
    } else {
      time = rounded(seconds / 3600, 1) + " h";
    }
    return (early ? "at least " : "about ") + time;
  }

  private long rounded(double value, int step) {
    return step * Math.max(1, early ? (long) (value / step) : Math.round(value / step));
  }
}
