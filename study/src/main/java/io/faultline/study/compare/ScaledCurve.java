package io.faultline.study.compare;

import io.faultline.config.Experiment;
import io.faultline.config.scaling.Scaling;
import io.faultline.study.grade.Unrecorded;
import io.faultline.study.output.Figures;
import io.faultline.study.runs.QueuedRun;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures a curve on a scaled-down machine, and some of its points again on a larger one. */
record ScaledCurve(
    CurvePlan plan,
    List<Combination> combinations,
    Scales scales,
    Runner runner,
    MetricsReduction<Reading> reading) {

  /**
   * The two sizes and how their results differ. Its components are keys of the JSON output.
   *
   * @param error the largest difference at a confirmed point; null if none has both values
   */
  record ScaleError(int search, int confirmation, @Nullable Double error, List<Confirmed> points) {

    String text() {
      String sizes =
          "Scale: the curve was emulated %s, and %s of its points again %s. Values are given for the full size.\n"
              .formatted(Scales.inWords(search), points.size(), Scales.inWords(confirmation));
      return sizes
          + worst(points)
              .map(
                  point ->
                      "Scaling error: the values differ by up to %s between the two sizes (at %s).\n"
                          .formatted(Figures.percent(point.difference()), point.label))
              .orElse("")
          + (points.stream()
                  .anyMatch(point -> (point.search == null) != (point.confirmation == null))
              ? "A point has a value at only one of the sizes. Check the curve with --scale 1.\n"
              : "");
    }
  }

  /** A point at both sizes, extrapolated to the full size; null where there is no value. */
  record Confirmed(
      String line, String label, @Nullable Double search, @Nullable Double confirmation) {

    /** As a share of the larger value; NaN unless there are two. */
    private double difference() {
      if (search == null || confirmation == null) {
        return Double.NaN;
      }
      double larger = Math.max(Math.abs(search), Math.abs(confirmation));
      return larger == 0 ? 0 : Math.abs(search - confirmation) / larger;
    }
  }

  /** A curve is read for its values, so it is not scaled for a total of a single part. */
  static boolean accepts(String metric) {
    return Extrapolation.covers(metric) && !Extrapolation.isOfPart(metric);
  }

  /** Every point at the scale of the search, and the error if that is not the full size. */
  record Measurement(WorkloadRuns runs, @Nullable ScaleError error) {}

  /**
   * Makes the runs of both sizes together, within {@link Runner#reusingRuntimes}. The first run
   * starts before all others, so that a misspelled metric is reported early.
   *
   * @param work grows by the weight of each run that ends
   */
  Measurement measure(Sampling sampling, AtomicLong work) throws InterruptedException {
    List<Combination> small = scaled(combinations, scales.search());
    List<Combination> large =
        scales.isFull()
            ? List.of()
            : scaled(confirmed().stream().map(combinations::get).toList(), scales.confirmation());
    List<Experiment> runs = WorkloadRuns.runs(small, sampling);
    List<QueuedRun<Reading>> first = enqueue(runs.subList(0, 1), scales.search(), work);
    List<QueuedRun<Reading>> larger =
        enqueue(WorkloadRuns.runs(large, new Sampling(1, 1)), scales.confirmation(), work);
    List<QueuedRun<Reading>> others = enqueue(runs.subList(1, runs.size()), scales.search(), work);
    if (!runner.await(first).get(0).figures().containsKey(plan.metric())) {
      MetricNames.check(
          List.of(plan.metric()), Stream.of(combinations.get(0).experiment()), runner);
    }
    List<Reading> all =
        runner.await(Stream.of(first, others, larger).flatMap(List::stream).toList());
    WorkloadRuns searched = WorkloadRuns.of(small, all.subList(0, runs.size()));
    return new Measurement(
        scales.isFull()
            ? searched
            : new WorkloadRuns(
                searched.name(),
                searched.sides().stream().map(side -> side.with(Unrecorded.SCALED)).toList()),
        large.isEmpty()
            ? null
            : error(searched, WorkloadRuns.of(large, all.subList(runs.size(), all.size()))));
  }

  /** The number of runs on the larger machine. */
  int confirmations() {
    return scales.isFull() ? 0 : confirmed().size();
  }

  /** Compares the first, the middle and the last point of each line. */
  private ScaleError error(WorkloadRuns searched, WorkloadRuns larger) {
    int columns = plan.axis().points().size();
    List<Confirmed> points = new ArrayList<>();
    for (int index : confirmed()) {
      points.add(
          new Confirmed(
              plan.policies().get(index / columns).name(),
              plan.axis().points().get(index % columns).label(),
              value(searched, index),
              value(larger, points.size())));
    }
    return new ScaleError(
        scales.search(),
        scales.confirmation(),
        worst(points).map(Confirmed::difference).orElse(null),
        points);
  }

  private static Optional<Confirmed> worst(List<Confirmed> points) {
    return points.stream()
        .filter(point -> !Double.isNaN(point.difference()))
        .max(Comparator.comparingDouble(Confirmed::difference));
  }

  private List<Integer> confirmed() {
    int columns = plan.axis().points().size();
    return IntStream.range(0, combinations.size())
        .filter(i -> List.of(0, columns / 2, columns - 1).contains(i % columns))
        .boxed()
        .toList();
  }

  private @Nullable Double value(WorkloadRuns measurement, int combination) {
    double average = measurement.side(combination).sample(plan.metric()).average();
    return Double.isFinite(average) ? average : null;
  }

  private static List<Combination> scaled(List<Combination> some, int divisor) {
    Scaling scaling = new Scaling(1.0 / divisor);
    return some.stream()
        .map(each -> new Combination(each.values(), scaling.of(each.experiment())))
        .toList();
  }

  private List<QueuedRun<Reading>> enqueue(List<Experiment> runs, int divisor, AtomicLong work) {
    return runner.enqueue(
        runs,
        new MetricsReduction<>(
            reading.wanted(),
            run -> {
              work.addAndGet(divisor == scales.search() ? 1 : scales.weight());
              return Extrapolation.toFullSize(reading.keep().apply(run), divisor);
            }));
  }
}
