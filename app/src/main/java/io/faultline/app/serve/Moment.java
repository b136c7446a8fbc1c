package io.faultline.app.serve;

import io.faultline.actors.cpu.Activity;
import io.faultline.app.serve.Camera.Film;
import io.faultline.app.serve.Camera.Frame;
import io.faultline.config.Experiment;
import io.faultline.study.output.Figures;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Why one of two runs is slower. It takes the task that changes most, finds the activity that has
 * gained most of its time, and then the stretch in which the runs differ most in that activity.
 *
 * @param range null for the whole runs
 * @param sentence is about the whole runs
 * @param detail is about the range
 */
record Moment(@Nullable Range range, String sentence, String detail) {

  /** In nanoseconds of the measured phase. */
  record Range(long from, long to) {}

  /** The whole run is searched in so many stretches, and the best one again in detail. */
  private static final int STRETCHES = 32;

  /** With about so many major faults, a timeline shows each wait. */
  private static final int FAULTS_SHOWN = 16;

  /** Times whose ratio is smaller count as equal. */
  private static final double NOTABLE = 1.02;

  private static final Map<Activity, String> DOING =
      new EnumMap<>(
          Map.of(
              Activity.RUNNING, "running",
              Activity.RUNNABLE, "waiting for a CPU",
              Activity.IO, "waiting for I/O",
              Activity.RECLAIM, "reclaiming or throttled"));

  /** One task in one film. */
  private record Track(Film film, int lane) {

    Track(Film film, String task) {
      this(film, film.tasks().indexOf(task));
    }

    /** A task reports its accesses and faults in batches, so only the last frame has them all. */
    Frame last() {
      return film.frames().get(film.frames().size() - 1);
    }

    Range whole() {
      return new Range(0, film.lanes().get(lane).endNanos());
    }

    /** A task in the background ends with the others, so times are taken for each access. */
    double perAccess(double nanos) {
      return nanos / last().accesses()[lane];
    }

    double time() {
      return perAccess(whole().to * (double) film.lanes().get(lane).threads());
    }

    double time(Activity activity) {
      return time() * share(activity, whole());
    }

    double share(Activity activity, Range range) {
      return growth(range, frame -> frame.busy()[lane][activity.ordinal()])
          / (range.to - range.from)
          / film.lanes().get(lane).threads();
    }

    long misses(Range range) {
      return Math.round(growth(range, frame -> frame.calls()[lane]));
    }

    long faults() {
      return last().faults()[lane];
    }

    long readAhead() {
      return last().readAhead()[lane] - film.frames().get(0).readAhead()[lane];
    }

    /** How much a sum grows in a range, if it grows evenly between two frames. */
    private double growth(Range range, ToLongFunction<Frame> sum) {
      return at(range.to, sum) - at(range.from, sum);
    }

    private double at(long nanos, ToLongFunction<Frame> sum) {
      Frame before = film.frames().get(0);
      for (Frame frame : film.frames()) {
        if (frame.nanos() > nanos && frame.nanos() > before.nanos()) {
          double share = (double) (nanos - before.nanos()) / (frame.nanos() - before.nanos());
          return sum.applyAsLong(before)
              + share * (sum.applyAsLong(frame) - sum.applyAsLong(before));
        }
        before = frame;
      }
      return sum.applyAsLong(before);
    }
  }

  /** A task in runs A and B. {@code sign} is 1 if B is the slower one, and otherwise -1. */
  private record Pair(String task, Track a, Track b, int sign) {

    static Pair of(String task, Film a, Film b, int sign) {
      return new Pair(task, new Track(a, task), new Track(b, task), sign);
    }

    /** How much more of something the slower run has. */
    double excess(ToDoubleFunction<Track> amount) {
      return sign * (amount.applyAsDouble(b) - amount.applyAsDouble(a));
    }

    double ratio() {
      return Math.exp(excess(track -> Math.log(track.time())));
    }

    long mostMisses(Range range) {
      return Math.max(a.misses(range), b.misses(range));
    }

    Range best(Activity activity, Range within, long wanted) {
      long span = Math.max(1, Math.min(wanted, within.to - within.from));
      long room = Math.max(0, within.to - within.from - span);
      return LongStream.rangeClosed(0, 4 * STRETCHES)
          .map(step -> within.from + room * step / (4 * STRETCHES))
          .mapToObj(from -> new Range(from, from + span))
          .max(Comparator.comparingDouble(range -> excess(track -> track.share(activity, range))))
          .orElseThrow();
    }

    String counts() {
      return "%s has %s in A and %s in B, and reads %s ahead in A and %s in B"
          .formatted(
              task,
              Figures.count(a.faults(), "major fault"),
              b.faults(),
              Figures.count(a.readAhead(), "page"),
              b.readAhead());
    }
  }

  /** Replays runs A and B. The result is empty if no task makes an access in both. */
  static Optional<Moment> of(Experiment a, Experiment b, boolean bIsSlower) {
    Film ofA = Camera.film(a, 0, Long.MAX_VALUE, Census.WHOLE);
    Film ofB = Camera.film(b, 0, Long.MAX_VALUE, Census.WHOLE);
    if (!ofA.kills().isEmpty() || !ofB.kills().isEmpty()) {
      return Optional.of(killed(ofA, ofB));
    }
    return ofA.tasks().stream()
        .filter(ofB.tasks()::contains)
        .map(task -> Pair.of(task, ofA, ofB, bIsSlower ? 1 : -1))
        .filter(pair -> pair.ratio() > 0 && Double.isFinite(pair.ratio()))
        .max(Comparator.comparingDouble(Pair::ratio))
        .map(pair -> pair.ratio() < NOTABLE ? alike(pair) : explained(pair, a, b));
  }

  private static Moment killed(Film a, Film b) {
    Camera.Kill kill = (b.kills().isEmpty() ? a : b).kills().get(0);
    return new Moment(
        null,
        "In run %s, %s killed %s because %s."
            .formatted(b.kills().isEmpty() ? "A" : "B", kill.killer(), kill.process(), kill.why()),
        "A killed process leaves its work undone, so the times cannot be compared.");
  }

  private static Moment alike(Pair pair) {
    return new Moment(
        null,
        "With this seed, no task is notably slower in run %s, so the timeline shows the whole runs."
            .formatted(pair.sign > 0 ? "B" : "A"),
        "In them, " + pair.counts() + ".");
  }

  private static Moment explained(Pair whole, Experiment a, Experiment b) {
    Activity cause =
        DOING.keySet().stream()
            .max(Comparator.comparingDouble(each -> whole.excess(track -> track.time(each))))
            .orElseThrow();
    Range both = new Range(0, Math.min(whole.a.whole().to, whole.b.whole().to));
    long stretch = both.to / STRETCHES;
    // A slow drive has few faults in a stretch, and one wait alone shows no pattern.
    long faults = Math.max(1, whole.mostMisses(whole.best(cause, both, stretch)));
    Range coarse = whole.best(cause, both, stretch * Math.max(1, FAULTS_SHOWN / faults));
    Pair cut =
        Pair.of(
            whole.task,
            Camera.film(a, coarse.from, coarse.to, Census.WHOLE),
            Camera.film(b, coarse.from, coarse.to, Census.WHOLE),
            whole.sign);
    Range fine =
        cut.best(
            cause,
            coarse,
            (coarse.to - coarse.from)
                * FAULTS_SHOWN
                / Math.max(FAULTS_SHOWN, cut.mostMisses(coarse)));
    return new Moment(
        fine,
        "An access of %s takes %s in run A and %s in run B. The largest difference is the time spent %s: %s against %s."
            .formatted(
                whole.task,
                Figures.duration(whole.a.time()),
                Figures.duration(whole.b.time()),
                DOING.get(cause),
                Figures.duration(whole.a.time(cause)),
                Figures.duration(whole.b.time(cause))),
        "In all, %s. In the %s below, it is %s %s of the time in A, and %s in B."
            .formatted(
                whole.counts(),
                Figures.duration(fine.to - fine.from),
                DOING.get(cause),
                Figures.wholePercent(cut.a.share(cause, fine)),
                Figures.wholePercent(cut.b.share(cause, fine))));
  }
}
