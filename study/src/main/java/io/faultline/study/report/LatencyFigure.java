package io.faultline.study.report;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.study.chart.LineChart;
import io.faultline.study.chart.LineChart.Scale;
import io.faultline.study.output.CsvText;
import io.faultline.study.output.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** How long faults took that found a swap entry. */
final class LatencyFigure {

  private static final String COLUMNS =
      "the number of faults of each task or build that took at least from_ns and less"
          + " than to_ns nanoseconds. The bounds have three significant digits.";

  private static final int PER_DECADE = 10;
  private static final int FINE_PER_DECADE = 40;

  private final List<String> names = new ArrayList<>();
  private final List<Integer> rows = new ArrayList<>();
  private final List<List<TaskRecord>> records = new ArrayList<>();

  private LatencyFigure(MachineReport report) {
    int row = 0;
    for (MachineReport.TaskReport task : report.tasks()) {
      add(task.process() + "." + task.spec().name(), row++, List.of(task.record()));
    }
    row += report.swapoffs().size();
    for (MachineReport.BuildReport build : report.builds()) {
      add("build " + build.spec().name(), row++, build.workers());
    }
  }

  private void add(String name, int row, List<TaskRecord> own) {
    if (own.stream().anyMatch(record -> record.swapFaults() > 0)) {
      names.add(name);
      rows.add(row);
      records.add(own);
    }
  }

  /** Histograms are large, so that of a row is built when it is needed. */
  private Histogram latency(int index) {
    List<TaskRecord> own = records.get(index);
    Histogram first = own.get(0).faultLatency();
    if (own.size() == 1) {
      return first;
    }
    Histogram all = new Histogram(first); // of its precision, and empty
    own.forEach(record -> all.add(record.faultLatency()));
    return all;
  }

  /**
   * The figure.
   *
   * @param cast of the tasks, swapoffs and builds, in that order
   */
  static Figure of(MachineReport report, Cast cast) {
    return new LatencyFigure(report).figure(cast);
  }

  private Figure figure(Cast cast) {
    Decades all = new Decades(PER_DECADE);
    List<Decades> parts =
        Stream.generate(() -> new Decades(FINE_PER_DECADE)).limit(cast.size()).toList();
    CsvText csv = CsvText.stamped(List.of("task", "from_ns", "to_ns", "faults"));
    for (int i = 0; i < names.size(); i++) {
      Histogram histogram = latency(i);
      Decades part = parts.get(cast.part(rows.get(i)));
      for (HistogramIterationValue value : histogram.recordedValues()) {
        long upper = value.getValueIteratedTo();
        long faults = value.getCountAddedInThisIterationStep();
        all.add(histogram.medianEquivalentValue(upper), faults);
        part.add(histogram.medianEquivalentValue(upper), faults);
        csv.row(
            List.of(
                names.get(i),
                histogram.lowestEquivalentValue(upper),
                histogram.nextNonEquivalentValue(upper),
                faults));
      }
    }
    List<Integer> present =
        IntStream.range(0, parts.size())
            .filter(part -> parts.get(part).count() > 0)
            .boxed()
            .toList();
    List<LineChart.Line> lines =
        present.stream().map(part -> parts.get(part).cumulative(cast.color(part))).toList();
    boolean nothing = all.count() == 0;
    return new Figure(
        "latency",
        "Fault latency",
        nothing
            ? "There were no swap faults, so there is no latency to show."
            : "Swap cache hits are on the left, and faults that waited for the device are on"
                + " the right. A line that rises early belongs to a task whose pages were usually"
                + " in memory before it needed them.",
        present.stream().map(cast.keys()::get).toList(),
        nothing
            ? List.of()
            : List.of(
                Sheet.drawn(
                    "faults",
                    "Histogram of the fault latency",
                    220,
                    narrow ->
                        io.faultline.study.chart.Histogram.ofDurations(
                            all.bars(), "latency", "faults")),
                Sheet.drawn(
                    "latency",
                    "Cumulative latency distribution of each task",
                    320,
                    narrow ->
                        LineChart.of(
                            lines,
                            Scale.durations("latency", all.from(), all.to()),
                            Scale.percentages("% of the task's faults")))),
        new Figure.Source("latency.csv", COLUMNS, csv.render()));
  }
}
