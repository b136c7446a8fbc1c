package io.faultline.validation.validate;

import io.faultline.actors.machine.MachineReport.TaskReport;
import io.faultline.config.Experiment;
import io.faultline.study.runs.Runner;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * What sharing readahead state with background lookups does to a scan, as means over seeds.
 *
 * @param waiting the mean number of lookups that are in a fault. By Little's law, they miss that
 *     often during one read.
 */
record ScanOutcome(
    double waiting, double millis, double separateMillis, double faults, double separateFaults) {

  static final String COLUMNS =
      "waiting_lookups,scan_ms,separate_scan_ms,scan_major_faults,separate_scan_major_faults";

  /** Runs with separate states have only one outcome, so they need fewer seeds. */
  private static final int SEPARATE_SEEDS = 2;

  static ScanOutcome emulated(Experiment experiment, int seeds) throws InterruptedException {
    List<TaskReport> shared = tasks(experiment, seeds);
    List<TaskReport> separate =
        tasks(experiment.withPrivateReadahead().orElseThrow(), SEPARATE_SEEDS);
    ToDoubleFunction<TaskReport> millis = scan -> scan.record().virtualNanos() / 1e6;
    ToDoubleFunction<TaskReport> faults = scan -> (double) scan.record().majorFaults();
    return new ScanOutcome(
        shared.stream()
                .filter(task -> task.spec().background())
                .mapToDouble(ScanOutcome::shareInFaults)
                .sum()
            / seeds,
        ofScans(shared, millis),
        ofScans(separate, millis),
        ofScans(shared, faults),
        ofScans(separate, faults));
  }

  /** The outcome in a row that ends with {@link #COLUMNS}. */
  static ScanOutcome of(String row) {
    List<String> cells = List.of(row.split(",", -1));
    double[] last =
        cells.stream().skip(cells.size() - 5L).mapToDouble(Double::parseDouble).toArray();
    return new ScanOutcome(last[0], last[1], last[2], last[3], last[4]);
  }

  String row() {
    return String.format(
        Locale.ROOT,
        "%.2f,%.2f,%.2f,%.0f,%.0f",
        waiting,
        millis,
        separateMillis,
        faults,
        separateFaults);
  }

  /** Whether the boundary of docs/findings/readahead-trap/README.md expects a trap. */
  boolean isPastBoundary() {
    return waiting >= 3;
  }

  boolean isTrapped() {
    return slowdown() >= 2;
  }

  double slowdown() {
    return millis / separateMillis;
  }

  static String factor(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private static double shareInFaults(TaskReport task) {
    double thought = (double) task.record().accesses() * (double) task.spec().thinkNanos();
    return 1 - thought / (double) task.record().virtualNanos();
  }

  private static List<TaskReport> tasks(Experiment experiment, int seeds)
      throws InterruptedException {
    List<Experiment> runs = IntStream.rangeClosed(1, seeds).mapToObj(experiment::reseeded).toList();
    return new Runner()
        .run(runs, run -> run.report().orElseThrow()).stream()
            .filter(report -> report.killed().isEmpty())
            .flatMap(report -> report.tasks().stream())
            .toList();
  }

  private static double ofScans(List<TaskReport> tasks, ToDoubleFunction<TaskReport> figure) {
    return tasks.stream()
        .filter(task -> !task.spec().background())
        .mapToDouble(figure)
        .average()
        .orElseThrow();
  }
}
