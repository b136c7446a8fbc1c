package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.MachineMetrics;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Release;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The preset {@code trap} and its variants, against Linux 7.3 with drives whose latency varies. */
class RecordedTrapTest {

  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed");
  private static final Path FINDINGS = Path.of("../docs/findings/readahead-trap/README.md");
  private static final boolean UPDATE = Boolean.getBoolean("faultline.test.update");
  private static final List<String> SETTINGS =
      List.of("The preset", "The scan alone", "Half the spread", "Twice the spread", "One lookup");

  @Tag("integration")
  @Test
  void theTrapHoldsWithHalfAndWithTwiceTheSpread() throws IOException, InterruptedException {
    Path directory = RECORDINGS.resolve("trap");
    List<TimedSetting> settings = TimedSetting.read(List.of(directory));
    assertThat(TimedRecording.read(directory).experiment().read().render())
        .isEqualTo(
            ExperimentReader.preset("trap")
                .set("kernel=" + Release.V7_3.version().whole())
                .read()
                .render());
    double alone = recorded(settings.get(1).runs()).getMean();

    for (int i = 0; i < SETTINGS.size(); i++) {
      DescriptiveStatistics kernel = recorded(settings.get(i).runs());
      double emulated = emulated(settings.get(i).experiments(null, null)).getMean();

      assertThat(emulated).isCloseTo(kernel.getMean(), withinPercentage(25));
      if (SETTINGS.get(i).endsWith("spread")) {
        assertThat(Math.min(emulated, kernel.getMean()) / alone).isGreaterThan(2.5);
      }
      new MarkdownTable(FINDINGS, "### The trap on a real kernel", UPDATE)
          .hasRow(
              SETTINGS.get(i),
              millis(emulated),
              millis(kernel.getMean()),
              millis(kernel.getMin()),
              millis(kernel.getMax()));
    }
  }

  @Tag("contention-map")
  @Test
  void theSeedInTheReadmeIsTypical() throws IOException, InterruptedException {
    DescriptiveStatistics seeds =
        emulated(IntStream.rangeClosed(1, 100).mapToObj(trap()::reseeded).toList());

    assertThat(emulated(List.of(trap())).getMean())
        .isCloseTo(seeds.getPercentile(50), withinPercentage(10));
  }

  /** The predictions were made before the recordings, and are never rewritten. */
  @Test
  void thePredictedCellsAreWithinAQuarterOrWithinTheConfidenceInterval() throws IOException {
    Path directory = RECORDINGS.resolve("boundary");
    List<String> rows = Files.readAllLines(directory.resolve("predicted.csv"));
    int agreeing = 0;
    for (int number = 1; number < rows.size(); number++) {
      TrapCell cell = TrapCell.of(rows.get(number));
      ScanOutcome predicted = ScanOutcome.of(rows.get(number));
      TimedRecording recording = TimedRecording.read(directory.resolve("cell-" + number));
      DescriptiveStatistics kernel = recorded(recording.runs());
      double margin =
          new TDistribution(9).inverseCumulativeProbability(0.975)
              * Math.sqrt(kernel.getVariance() / 10);
      double error = predicted.millis() - kernel.getMean();

      assertThat(kernel.getN()).isEqualTo(10);
      assertThat(recording.experiment().read().render()).isEqualTo(cell.reader().read().render());
      agreeing += Math.abs(error) <= Math.max(margin, kernel.getMean() / 4) ? 1 : 0;
      new MarkdownTable(directory.resolve("README.md"), "# Twelve predicted cells", UPDATE)
          .hasRow(
              number,
              cell.drive(),
              predicted.waiting(),
              millis(predicted.millis()),
              millis(kernel.getMean()),
              millis(margin),
              Math.round(100 * error / kernel.getMean()) + " %",
              ScanOutcome.factor(kernel.getMean() / predicted.separateMillis()));
    }
    assertThat(agreeing).isGreaterThanOrEqualTo(10);
  }

  private static Experiment trap() {
    return ExperimentReader.preset("trap").read();
  }

  private static DescriptiveStatistics recorded(List<TimedRun> runs) {
    return new DescriptiveStatistics(
        runs.stream()
            .flatMap(run -> run.tasks().stream())
            .filter(task -> task.name().equals("report.scan"))
            .mapToDouble(task -> task.elapsedNanos() / 1e6)
            .toArray());
  }

  private static DescriptiveStatistics emulated(List<Experiment> runs) throws InterruptedException {
    DescriptiveStatistics times = new DescriptiveStatistics();
    new Runner()
        .run(runs, run -> MachineMetrics.value("slowest", run.report().orElseThrow()) / 1e6)
        .forEach(times::addValue);
    return times;
  }

  private static String millis(double value) {
    return Math.round(value) + " ms";
  }
}
