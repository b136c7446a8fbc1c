package io.faultline.app.console;

import io.faultline.study.output.Figures;
import java.util.ArrayDeque;

/** Says how far a run is, how fast it goes and how long it will still take. */
final class Pace {

  /** A rate over less says little: the first runs may be the shortest. */
  private static final long FIRST_ESTIMATE_NANOS = 3_000_000_000L;

  /** What a run does now may take longer than what it did first. */
  private static final long RECENT_NANOS = 8_000_000_000L;

  /** The JVM starts slowly, so an estimate also waits for this share of the work, or this time. */
  private static final double WARM_SHARE = 0.2;

  private static final long WARM_NANOS = 20_000_000_000L;

  /**
   * With this many items, the time before the first one is preparation and not part of the rate.
   */
  private static final long MANY = 10_000;

  private record Seen(long elapsedNanos, long count) {}

  private final String what;
  private final long total;
  private final long before;
  private final ArrayDeque<Seen> recent = new ArrayDeque<>();
  private Seen start;

  /**
   * A run that begins, or goes on.
   *
   * @param what is counted, in the plural
   * @param total how many there will be; 0 if that is not known
   * @param before how many are done already; they say nothing of the rate
   */
  Pace(String what, long total, long before) {
    this.before = before;
    this.what = what;
    this.total = total;
    start = new Seen(0, before);
    recent.add(start);
  }

  /** How far it is, given how many are done after so long. */
  String after(long elapsedNanos, long count) {
    if (count == 0) {
      return total <= 1 ? "working" : "preparing " + total + " " + what;
    }
    if (total == 0) {
      return count + " " + what;
    }
    if (total >= MANY && start.count == before) {
      start = new Seen(elapsedNanos, count);
      recent.clear();
    }
    long workedNanos = elapsedNanos - start.elapsedNanos;
    recent.add(new Seen(elapsedNanos, count));
    while (recent.size() > 2 && elapsedNanos - recent.element().elapsedNanos > RECENT_NANOS) {
      recent.remove();
    }
    Seen earlier = recent.element();
    double lately =
        (double) (count - earlier.count) / Math.max(1, elapsedNanos - earlier.elapsedNanos);
    double overall = (double) (count - start.count) / Math.max(1, workedNanos);
    // One long run can take all of the recent time.
    double rate = lately == 0 ? overall : Math.min(overall, lately);
    String done = Figures.percent(count, total) + " of " + total + " " + what;
    boolean warm = workedNanos >= WARM_NANOS || count - before >= WARM_SHARE * (total - before);
    if (!warm || workedNanos < FIRST_ESTIMATE_NANOS || rate == 0 || count >= total) {
      return done;
    }
    return done
        + ", "
        + Figures.rate(count - start.count, workedNanos)
        + " per second, "
        + Figures.duration(Math.max(0, total - count) / rate)
        + " left";
  }
}
