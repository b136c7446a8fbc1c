package io.faultline.lab.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.lab.chart.SvgChart;
import io.faultline.lab.runs.Runner;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jfree.chart.ChartFactory;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.labels.StandardCategoryItemLabelGenerator;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.data.category.DefaultCategoryDataset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Threads on the global hit counter. {@code -Dfaultline.test.update=true} redraws the chart. */
class RecordedMixturesTest {
  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed/mixtures");
  private static final boolean UPDATE = Boolean.getBoolean("faultline.test.update");
  private static final List<String> MIXTURES =
      List.of("4 + 0", "3 + 1", "2 + 2", "1 + 3", "8 + 0", "6 + 2", "4 + 4", "2 + 6");

  /** Twice the time that the kernel's sequential threads need with full windows. */
  private static final double COLLAPSED_NANOS = 2 * 8.3e6;

  private record Runs(
      List<TimedOutcome> recorded, List<TimedOutcome> emulated, TimedComparison compared) {}

  private static final Map<String, Runs> RUNS = new TreeMap<>();

  @BeforeAll
  static void emulate() throws InterruptedException {
    Runner runner = new Runner();
    for (TimedSetting setting : TimedSetting.read(TimedSetting.directories(RECORDINGS))) {
      List<TimedOutcome> emulated =
          runner.run(setting.experiments(null, null), TimedOutcome::emulated);
      RUNS.put(
          setting.machine(),
          new Runs(
              setting.runs().stream().map(TimedOutcome::recorded).toList(),
              emulated,
              TimedComparison.of(setting.machine(), setting.runs(), emulated)));
    }
  }

  /** The other ten recordings miss this bound; see docs/accuracy.md. */
  @Test
  void fiveRecordingsHaveAllMediansWithin15Percent() {
    assertThat(machines(RecordedMixturesTest::mediansAgree))
        .containsExactly(
            "seq2-rnd2", "seq2-rnd2-ordered", "seq3-rnd1-ordered", "seq6-rnd2-ordered", "writers8");
  }

  @Test
  void withVaryingCpuTimesAndOrderOnlyThreeRecordingsMissThatBound() throws InterruptedException {
    Runner runner = new Runner();
    List<String> missed = new ArrayList<>();
    for (TimedSetting setting : TimedSetting.read(TimedSetting.directories(RECORDINGS))) {
      ExperimentReader varying =
          setting
              .reader()
              .set("jitter.distribution=uniform")
              .set("jitter.share=0.3")
              .set("jitter.devices.share=0")
              .set("interleaving=shuffled");
      List<TimedOutcome> emulated =
          runner.run(
              setting.runs().stream().map(run -> varying.seed(run.seed()).read()).toList(),
              TimedOutcome::emulated);
      if (!mediansAgree(TimedComparison.of(setting.machine(), setting.runs(), emulated))) {
        missed.add(setting.machine());
      }
    }
    assertThat(missed).containsExactly("seq2-rnd6", "seq3-rnd1", "seq4-rnd4");
  }

  @Test
  void fourRecordingsWithAFreeStartHaveTwoOutcomesOnOneSideOnly() {
    assertThat(
            machines(
                row ->
                    row.processes().stream()
                        .anyMatch(
                            time ->
                                (time.recordedOutcomes() == null)
                                    != (time.emulatedOutcomes() == null))))
        .containsExactly("seq1-rnd3", "seq2-rnd2", "seq6-rnd2", "seq8-rnd0");
  }

  @Test
  void withAnOrderedStartTheSameMixturesCollapseOnBothSides() {
    RUNS.forEach(
        (name, runs) -> {
          if (name.endsWith("-ordered")) {
            assertThat(collapsed(runs.emulated()) > 0)
                .as(name)
                .isEqualTo(collapsed(runs.recorded()) > 0);
          }
        });
  }

  /** The picture depends on the fonts, so only the counts in its description are compared. */
  @Test
  void theChartShowsTheCollapsedRuns() throws IOException {
    DefaultCategoryDataset counts = new DefaultCategoryDataset();
    List<String> words = new ArrayList<>();
    for (String start : List.of("free", "ordered")) {
      for (String mixture : MIXTURES) {
        Runs runs =
            RUNS.get(
                "seq" + mixture.replace(" + ", "-rnd") + (start.equals("free") ? "" : "-ordered"));
        if (runs != null) {
          int recorded = collapsed(runs.recorded());
          int emulated = collapsed(runs.emulated());
          counts.addValue(recorded, "recorded, " + start + " start", mixture);
          counts.addValue(emulated, "emulated, " + start + " start", mixture);
          words.add(
              "%s, %s start: %d recorded, %d emulated."
                  .formatted(mixture, start, recorded, emulated));
        }
      }
    }
    String description = "<desc>" + String.join(" ", words) + "</desc>";
    Path file = Path.of("../docs/collapse.svg");
    if (UPDATE) {
      Files.writeString(
          file,
          SvgChart.document(() -> chart(counts), 920, 400)
              .orElseThrow()
              .replace("</svg>", description + "</svg>"));
    }
    assertThat(Files.readString(file)).contains(description);
  }

  private static JFreeChart chart(DefaultCategoryDataset counts) {
    JFreeChart chart =
        ChartFactory.createBarChart(
            "How often readahead collapses on Linux 6.12",
            "sequential + random threads, with one CPU each",
            "collapsed runs of 10",
            counts);
    CategoryPlot plot = chart.getCategoryPlot();
    plot.setBackgroundPaint(Color.WHITE);
    plot.setRangeGridlinePaint(Color.LIGHT_GRAY);
    plot.setOutlineVisible(false);
    plot.getRangeAxis().setRange(0, 10.9);
    BarRenderer bars = (BarRenderer) plot.getRenderer();
    bars.setBarPainter(new StandardBarPainter());
    bars.setItemMargin(0);
    bars.setDefaultItemLabelGenerator(new StandardCategoryItemLabelGenerator());
    bars.setDefaultItemLabelsVisible(true);
    int[] colors = {0x1F4E79, 0x8FB8DE, 0xB45309, 0xF2BE85};
    for (int i = 0; i < colors.length; i++) {
      bars.setSeriesPaint(i, new Color(colors[i]));
    }
    return chart;
  }

  private static boolean mediansAgree(TimedComparison row) {
    return row.wasEmulated()
        && Stream.concat(
                row.medians().values().stream(),
                row.processes().stream().map(TimedComparison.ProcessTime::medians))
            .allMatch(
                both -> both != null && both.error() != null && Math.abs(both.error()) <= 0.15);
  }

  private static int collapsed(List<TimedOutcome> runs) {
    return (int)
        Arrays.stream(TimedOutcome.values(runs, run -> run.nanos().get("seq")))
            .filter(nanos -> nanos > COLLAPSED_NANOS)
            .count();
  }

  private static List<String> machines(Predicate<TimedComparison> chosen) {
    return RUNS.values().stream()
        .map(Runs::compared)
        .filter(chosen)
        .map(TimedComparison::machine)
        .toList();
  }
}
