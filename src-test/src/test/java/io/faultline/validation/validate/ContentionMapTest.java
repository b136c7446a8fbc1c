package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport.TaskReport;
import io.faultline.actors.observe.Collapse;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The map of contention in docs/findings.md. Its campaign emulates all cells again. {@code
 * -Dfaultline.test.update=true} rewrites their rows in the table, and redraws the map.
 */
class ContentionMapTest {

  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed/contention");
  private static final Path TABLE = Path.of("../docs/contention.csv");
  private static final Path MAP = Path.of("../docs/contention.svg");
  private static final boolean UPDATE = Boolean.getBoolean("faultline.test.update");
  private static final String COLUMNS =
      "cell,scan_ms,separate_scan_ms,lookup_us,separate_lookup_us,collapsed_scans,"
          + "collapsed_time_share,episodes_per_scan,mean_episode_ms,first_episode_at_start,"
          + "episodes_from_spent_hits";
  private static final int SEEDS = 20;

  /** Runs with separate states have only one outcome, so they need fewer seeds. */
  private static final int SEPARATE_SEEDS = 4;

  private final Runner runner = new Runner();

  @Tag("contention-map")
  @Test
  void theTableHasTheEmulatedFigures() throws IOException, InterruptedException {
    Map<String, String> rows = rows();
    for (ContentionCell cell : ContentionCell.all()) {
      String row = emulated(cell);
      if (UPDATE) {
        rows.put(cell.name(), row);
      }
      assertThat(rows.get(cell.name())).isEqualTo(row);
    }
    if (UPDATE) {
      Files.writeString(TABLE, COLUMNS + "\n" + String.join("\n", rows.values()) + "\n");
      Files.writeString(MAP, map());
    }
  }

  @Test
  void theMapShowsTheTableAndTheRecordings() throws IOException {
    assertThat(Files.readString(MAP)).isEqualTo(map());
  }

  @Test
  void eachRecordingHasTheExperimentOfItsCell() {
    assertThat(ContentionCell.all())
        .filteredOn(ContentionMapTest::isRecorded)
        .hasSameSizeAs(TimedSetting.directories(RECORDINGS))
        .allSatisfy(
            cell ->
                assertThat(recording(cell).experiment().read().render())
                    .isEqualTo(cell.shared().read().render()));
  }

  private static boolean isRecorded(ContentionCell cell) {
    return TimedRecording.isIn(RECORDINGS.resolve(cell.name()));
  }

  private static TimedRecording recording(ContentionCell cell) {
    return TimedRecording.read(RECORDINGS.resolve(cell.name()));
  }

  private static Map<String, String> rows() throws IOException {
    Map<String, String> rows = new LinkedHashMap<>();
    Files.readAllLines(TABLE).stream().skip(1).forEach(row -> rows.put(row.split(",", 2)[0], row));
    return rows;
  }

  private static String map() throws IOException {
    Map<String, String> rows = rows();
    List<ContentionMap.Point> points = new ArrayList<>();
    for (ContentionCell cell : ContentionCell.all()) {
      String[] figures = rows.getOrDefault(cell.name(), "").split(",", -1);
      double separate = Double.parseDouble(figures[2]);
      points.add(
          new ContentionMap.Point(
              cell,
              Double.parseDouble(figures[1]) / separate,
              isRecorded(cell) ? recordedMillis(cell) / separate : Double.NaN));
    }
    return ContentionMap.svg(points);
  }

  private static double recordedMillis(ContentionCell cell) {
    List<TimedRun.TaskTime> scans =
        recording(cell).runs().stream()
            .filter(run -> run.kills().isEmpty())
            .flatMap(run -> run.tasks().stream())
            .filter(task -> task.name().contains("scan"))
            .toList();
    return mean(scans, task -> task.elapsedNanos() / 1e6);
  }

  private String emulated(ContentionCell cell) throws InterruptedException {
    List<TaskReport> shared = tasks(cell.shared(), SEEDS);
    List<TaskReport> separate = tasks(cell.separate(), SEPARATE_SEEDS);
    List<TaskReport> scans = scans(shared);
    List<Collapse.Episode> episodes =
        scans.stream().flatMap(scan -> scan.collapse().episodes().stream()).toList();
    List<TaskReport> affected =
        scans.stream().filter(scan -> !scan.collapse().episodes().isEmpty()).toList();
    double[] figures = {
      mean(scans, scan -> scan.record().virtualNanos() / 1e6),
      mean(scans(separate), scan -> scan.record().virtualNanos() / 1e6),
      lookupMicros(shared),
      lookupMicros(separate),
      mean(scans, scan -> scan.collapse().collapsed() ? 1 : 0),
      mean(scans, TaskReport::collapsedShare),
      (double) episodes.size() / scans.size(),
      mean(episodes, episode -> episode.nanos() / 1e6),
      mean(affected, scan -> beginsInTheTrap(scan) ? 1 : 0),
      mean(episodes, episode -> episode.cause() == Collapse.Cause.HITS_SPENT ? 1 : 0)
    };
    StringBuilder row = new StringBuilder(cell.name());
    for (double figure : figures) {
      row.append(Double.isNaN(figure) ? "," : String.format(Locale.ROOT, ",%.2f", figure));
    }
    return row.toString();
  }

  /** Whether its first episode begins within the first 2 % of its time. */
  private static boolean beginsInTheTrap(TaskReport scan) {
    long waited = scan.collapse().episodes().get(0).fromNanos() - scan.spec().life().startNanos();
    return waited < 0.02 * (double) scan.record().virtualNanos();
  }

  private List<TaskReport> tasks(ExperimentReader reader, int seeds) throws InterruptedException {
    Experiment experiment = reader.read();
    List<Experiment> runs = IntStream.rangeClosed(1, seeds).mapToObj(experiment::reseeded).toList();
    return runner.run(runs, run -> run.report().orElseThrow()).stream()
        .filter(report -> report.killed().isEmpty())
        .flatMap(report -> report.tasks().stream())
        .toList();
  }

  private static List<TaskReport> scans(List<TaskReport> tasks) {
    return tasks.stream().filter(task -> !task.spec().background()).toList();
  }

  private static double lookupMicros(List<TaskReport> tasks) {
    List<TaskReport> lookups = tasks.stream().filter(task -> task.spec().background()).toList();
    return mean(lookups, task -> task.record().virtualNanos() / 1e3)
        / mean(lookups, task -> (double) task.record().accesses());
  }

  private static <T> double mean(List<T> items, ToDoubleFunction<T> figure) {
    return items.stream().mapToDouble(figure).average().orElse(Double.NaN);
  }
}
