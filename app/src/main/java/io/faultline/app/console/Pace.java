package io.faultline.app.console;

import io.faultline.study.output.Figures;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Says how far some work is, how fast it goes and how long it will still take. */
final class Pace {

  /** A rate over less says little: the first runs may be the shortest. */
  private static final long FIRST_ESTIMATE_NANOS = 3_000_000_000L;

  /** What a run does now may take longer than what it did first. */
  private static final long RECENT_NANOS = 8_000_000_000L;

  /**
   * The setup of a run says little about the rest. An estimate is therefore early until this share
   * of the work is done, or a whole item after this time and {@link #WARM_CPU_NANOS}.
   */
  private static final double WARM_SHARE = 0.2;

  private static final long WARM_NANOS = 20_000_000_000L;

  /** A busy host gives the JVM so little of that time that most of it is still a cold start. */
  private static final long WARM_CPU_NANOS = 40_000_000_000L;

  /** For this much CPU time of new work, the JVM's compilers still multiply the rate. */
  private static final long COMPILING_NANOS = 4_000_000_000L;

  /** The same for several items, which each also run the code that builds and reports a machine. */
  private static final long COMPILING_ITEMS_NANOS = 14_000_000_000L;

  /** A JVM that has used less may only have prepared the work, which compiles other code. */
  private static final long PREPARING_NANOS = 12_000_000_000L;

  /** Work that is done elsewhere uses no CPU time here, so the clock or the items end the wait. */
  private static final long ELSEWHERE_NANOS = 60_000_000_000L;

  private static final int ELSEWHERE_ITEMS = 10;

  /** The share of a core below which this JVM only waits for the work. */
  private static final double ELSEWHERE_LOAD = 0.02;

  /** An early estimate needs a count that has grown this often. */
  private static final int LEAST_MOVES = 4;

  /** An early estimate assumes that the work becomes this much faster than it has ever been. */
  private static final double SPEED_UP = 1.5;

  private static final long BEST_RATE_NANOS = 1_500_000_000L;

  /**
   * With this many items, the time before the first one is preparation and not part of the rate.
   */
  private static final long MANY = 10_000;

  /** After so many items, the rest is expected to be at most this much slower. */
  private static final int SOME_ITEMS = 100;

  private static final double SLOWDOWN = 4;

  private static final double HIGHEST_SHARE = 0.999;

  private record Seen(long elapsedNanos, double count) {

    double rateSince(Seen earlier) {
      return (count - earlier.count) / Math.max(1, elapsedNanos - earlier.elapsedNanos);
    }
  }

  private final String what;
  private final long total;
  private final double before;
  private final LongSupplier cpuNanos;
  private final long startCpuNanos;
  private final ArrayDeque<Seen> recent = new ArrayDeque<>();
  private Seen start;
  private Seen last;

  /** The end of the slowest part of the JVM's start, which does not come again. */
  private Seen cold;

  private @Nullable Seen firstMove;
  private int moves;

  /**
   * Work that begins, or goes on.
   *
   * @param what is counted, in the plural
   * @param total how many there will be; 0 if that is not known
   * @param before how many are done already; they say nothing of the rate
   * @param cpuNanos the CPU time that this JVM has used
   */
  Pace(String what, long total, double before, LongSupplier cpuNanos) {
    this.cpuNanos = cpuNanos;
    this.startCpuNanos = cpuNanos.getAsLong();
    this.before = before;
    this.what = what;
    this.total = total;
    start = new Seen(0, before);
    last = start;
    cold = start;
    recent.add(start);
  }

  /**
   * How far it is, given how many are done after so long. The count may include fractions. It never
   * says 100 %, because the work has not ended while it is asked.
   */
  String after(long elapsedNanos, double reported) {
    // A run that has just ended may be missing from both the whole runs and the fractions.
    double count = Math.max(reported, last.count);
    if (count == 0) {
      return total <= 1 ? "working" : "preparing " + total + " " + what;
    }
    see(new Seen(elapsedNanos, count));
    if (total == 0 || count >= total + 1) {
      return (long) count + " " + what;
    }
    if (count >= total) {
      return "finishing";
    }
    double share = Math.min(HIGHEST_SHARE, count / total);
    String done =
        (total == 1 ? "" : total + " " + what + ", ")
            + (share < 0.01 ? Figures.finePercent(share) : Figures.percent(share))
            + " done";
    return done + left().map(left -> rate(left) + ", " + left.inWords() + " left").orElse("");
  }

  private void see(Seen now) {
    if (total >= MANY && start.count == before) {
      start = now;
      recent.clear();
    }
    if (now.count > last.count && moves++ == 0) {
      firstMove = now;
    }
    if (ofWork(cpuNanos.getAsLong()) < COMPILING_ITEMS_NANOS / 2) {
      cold = now;
    }
    last = now;
    recent.add(now);
    while (recent.size() > 2 && now.elapsedNanos - recent.element().elapsedNanos > RECENT_NANOS) {
      recent.remove();
    }
  }

  private String rate(Estimate left) {
    long items = (long) (last.count - start.count);
    return left.early() || items == 0
        ? ""
        : ", " + Figures.rate(items, last.elapsedNanos - start.elapsedNanos) + " per second";
  }

  /** The time left at the last call of {@link #after}; empty if there is too little evidence. */
  Optional<Estimate> left() {
    long workedNanos = last.elapsedNanos - start.elapsedNanos;
    if (workedNanos < FIRST_ESTIMATE_NANOS || last.count >= total) {
      return Optional.empty();
    }
    double made = last.count - before;
    long cpu = cpuNanos.getAsLong();
    long workCpuNanos = ofWork(cpu);
    boolean elsewhere =
        cpu - startCpuNanos < ELSEWHERE_LOAD * last.elapsedNanos
            && workedNanos >= (made < ELSEWHERE_ITEMS ? ELSEWHERE_NANOS : WARM_NANOS);
    if (!elsewhere && workCpuNanos < (total == 1 ? COMPILING_NANOS : COMPILING_ITEMS_NANOS)) {
      return Optional.empty();
    }
    boolean lasted = elsewhere || (workedNanos >= WARM_NANOS && workCpuNanos >= WARM_CPU_NANOS);
    boolean warm = made >= WARM_SHARE * (total - before) || (lasted && made >= 1);
    double rate = warm ? steadyRate() : SPEED_UP * bestRate();
    return rate > 0
        ? Optional.of(new Estimate((total - last.count) / rate, !warm))
        : Optional.empty();
  }

  private long ofWork(long cpu) {
    return cpu - Math.min(startCpuNanos, PREPARING_NANOS);
  }

  private double steadyRate() {
    double overall = Math.max(last.rateSince(start), last.rateSince(cold));
    double lately = last.rateSince(recent.element());
    // One long run can take all of the recent time.
    return lately <= 0 ? overall : Math.min(overall, Math.max(lately, slowest(overall)));
  }

  /** The many items that are done say more about the rest than a few slow ones do. */
  private double slowest(double overall) {
    return last.count - start.count >= SOME_ITEMS ? overall / SLOWDOWN : 0;
  }

  /** The highest rate over any span that ends now and is long enough; 0 if it is not known. */
  private double bestRate() {
    Seen first = firstMove;
    if (first == null
        || moves < LEAST_MOVES
        || last.elapsedNanos - first.elapsedNanos < FIRST_ESTIMATE_NANOS) {
      return 0;
    }
    return recent.stream()
        .filter(seen -> last.elapsedNanos - seen.elapsedNanos >= BEST_RATE_NANOS)
        .mapToDouble(last::rateSince)
        .reduce(last.rateSince(first), Math::max);
  }
}
