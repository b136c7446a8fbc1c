package io.faultline.app.serve;

import io.faultline.actors.cpu.Activity;
import io.faultline.app.serve.Camera.Film;
import io.faultline.app.serve.Camera.Frame;
import io.faultline.config.Experiment;
import io.faultline.study.output.Figures;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * The stretch of two runs that best shows why one is slower: that in which the task with the
 * largest change waits most in the slower run, and least in the other.
 *
 * @param overall compares that task over the whole runs
 */
record Moment(Range range, String sentence, String overall) {

  /** In nanoseconds of the measured phase. */
  record Range(long from, long to) {}

  /** The whole run is searched in so many stretches, and the best one again in detail. */
  private static final int STRETCHES = 32;

  /** With about so many major faults, a timeline shows each wait. */
  private static final int FAULTS_SHOWN = 16;

  /** A smaller difference in the share of waiting explains nothing. */
  private static final double NOTABLE = 0.05;

  /** One task in one film. */
  private record Track(Film film, int lane) {

    long end() {
      return film.lanes().get(lane).endNanos();
    }

    double timePerAccess() {
      return (double) end() / last().accesses()[lane];
    }

    private Frame last() {
      return film.frames().get(film.frames().size() - 1);
    }

    /** How much a sum grows in a range, if it grows evenly between two frames. */
    double growth(Range range, ToLongFunction<Frame> sum) {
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

    double waits(Range range) {
      double nanos =
          growth(
              range,
              frame ->
                  frame.busy()[lane][Activity.IO.ordinal()]
                      + frame.busy()[lane][Activity.RECLAIM.ordinal()]);
      return nanos / (range.to - range.from) / film.lanes().get(lane).threads();
    }

    long faults(Range range) {
      return Math.round(growth(range, frame -> frame.faults()[lane]));
    }

    long mostAhead(Range range) {
      return film.frames().stream()
          .filter(frame -> frame.nanos() >= range.from && frame.nanos() <= range.to)
          .mapToLong(frame -> frame.ahead()[lane])
          .max()
          .orElse(0);
    }
  }

  /** Replays runs A and B. The result is empty if no task makes an access in both. */
  static Optional<Moment> of(Experiment a, Experiment b, boolean bIsSlower) {
    Experiment slow = bIsSlower ? b : a;
    Experiment fast = bIsSlower ? a : b;
    Film ofSlow = Camera.film(slow, 0, Long.MAX_VALUE, Census.WHOLE);
    Film ofFast = Camera.film(fast, 0, Long.MAX_VALUE, Census.WHOLE);
    ToDoubleFunction<String> change =
        task -> track(ofSlow, task).timePerAccess() / track(ofFast, task).timePerAccess();
    return ofSlow.tasks().stream()
        .filter(ofFast.tasks()::contains)
        .filter(
            task -> change.applyAsDouble(task) > 0 && Double.isFinite(change.applyAsDouble(task)))
        .max(Comparator.comparingDouble(change))
        .map(
            task -> {
              Range both =
                  new Range(0, Math.min(track(ofSlow, task).end(), track(ofFast, task).end()));
              Range coarse =
                  best(track(ofSlow, task), track(ofFast, task), both, both.to / STRETCHES);
              coarse = widened(coarse, both, track(ofSlow, task).faults(coarse));
              Track slower = track(Camera.film(slow, coarse.from, coarse.to, Census.WHOLE), task);
              Track faster = track(Camera.film(fast, coarse.from, coarse.to, Census.WHOLE), task);
              long faults = Math.max(FAULTS_SHOWN, slower.faults(coarse));
              Range fine =
                  best(slower, faster, coarse, (coarse.to - coarse.from) * FAULTS_SHOWN / faults);
              return new Moment(
                  fine,
                  sentence(task, fine, slower, faster, bIsSlower),
                  "Over the whole run, an access of %s takes %s in run A and %s in run B."
                      .formatted(
                          task,
                          Figures.duration(
                              track(bIsSlower ? ofFast : ofSlow, task).timePerAccess()),
                          Figures.duration(
                              track(bIsSlower ? ofSlow : ofFast, task).timePerAccess())));
            });
  }

  private static Track track(Film film, String task) {
    return new Track(film, film.tasks().indexOf(task));
  }

  /** A slow drive has few faults in a stretch, and one wait alone shows no pattern. */
  private static Range widened(Range range, Range within, long faults) {
    long span =
        Math.min(
            within.to, (range.to - range.from) * Math.max(1, FAULTS_SHOWN / Math.max(1, faults)));
    long from = Math.min(range.from, within.to - span);
    return new Range(from, from + span);
  }

  private static Range best(Track slower, Track faster, Range within, long wanted) {
    long span = Math.max(1, wanted);
    long room = Math.max(0, within.to - within.from - span);
    return LongStream.rangeClosed(0, 4 * STRETCHES)
        .map(step -> within.from + room * step / (4 * STRETCHES))
        .mapToObj(from -> new Range(from, from + span))
        .max(Comparator.comparingDouble(range -> slower.waits(range) - faster.waits(range)))
        .orElseThrow();
  }

  private static String sentence(
      String task, Range range, Track slower, Track faster, boolean bIsSlower) {
    Track a = bIsSlower ? faster : slower;
    Track b = bIsSlower ? slower : faster;
    boolean explains = slower.waits(range) - faster.waits(range) >= NOTABLE;
    return "In these %s, %s waits for I/O or reclaim %s of the time in run A, and %s in run B. It has %s in A and %s in B, and reads up to %s ahead in A and %s in B.%s"
        .formatted(
            Figures.duration(range.to - range.from),
            task,
            Figures.wholePercent(a.waits(range)),
            Figures.wholePercent(b.waits(range)),
            Figures.count(a.faults(range), "major fault"),
            b.faults(range),
            Figures.count(a.mostAhead(range), "page"),
            b.mostAhead(range),
            explains ? "" : " Its waits differ little throughout, so they explain no difference.");
  }
}
