package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.machine.MachineReport.TaskReport;
import io.faultline.app.Baseline;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The two tests of threads that share readahead state, which docs/evidence.md describes. Each is
 * also applied to the kernel against itself, because a test that the kernel fails says nothing.
 */
@Tag("integration")
class RecordedMixturesTest {
  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/timed");
  private static final double AGREEING_MEDIANS = 0.9;
  private static final double SHARE_TOLERANCE = 0.15;
  private static final int RESAMPLES = 1000;

  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(strings = {"mixtures", "mixtures-held-out"})
  void nineInTenMediansLieWithinTheKernelsRange(String set) throws InterruptedException {
    List<TimedComparison> rows = new TimedEmulation(read(set), null, null).compare(new Runner());

    assertThat(rows).allMatch(TimedComparison::wasEmulated);
    assertThat(agreeing(rows)).isGreaterThanOrEqualTo(AGREEING_MEDIANS);
  }

  /** The same mixtures were recorded again, with ten other seeds. */
  @Test
  void theKernelPassesTheTestOfMediansAgainstItself() {
    List<TimedComparison> rows = new ArrayList<>();
    for (TimedSetting first : read("mixtures-held-out")) {
      List<TimedRun> again = read("mixtures-repeated/" + first.machine()).get(0).runs();
      rows.add(
          TimedComparison.of(
              first.machine(), first.runs(), again.stream().map(TimedOutcome::recorded).toList()));
    }

    assertThat(rows).hasSize(8);
    assertThat(agreeing(rows)).isGreaterThanOrEqualTo(AGREEING_MEDIANS);
  }

  @ParameterizedTest
  @CsvSource({
    "seq1-rnd4-nvme, '1 scan and 4 lookups, NVMe', yes",
    "seq2-rnd5-sata, '2 scans and 5 lookups, SATA SSD', yes",
    "seq1-rnd4-tmpfs, '1 scan and 4 lookups, tmpfs on a SATA SSD', yes",
    "seq1-rnd3-tmpfs, '1 scan and 3 lookups, tmpfs on NVMe', no"
  })
  void theShareOfCollapsedRunsIsWithin15Points(String mixture, String label, String heldOut)
      throws IOException, InterruptedException {
    TimedSetting setting = read("two-outcomes/" + mixture).get(0);
    List<List<TaskReport>> emulated =
        new Runner()
            .run(setting.experiments(null, null), run -> run.report().orElseThrow().tasks());
    double recorded = share(setting.runs(), RecordedMixturesTest::looksCollapsed);
    double byFaults =
        share(emulated, tasks -> tasks.stream().anyMatch(RecordedMixturesTest::looksCollapsed));

    assertThat(setting.runs()).hasSize(100);
    assertThat(byFaults).as("judged by major faults").isCloseTo(recorded, within(SHARE_TOLERANCE));
    assertThat(share(emulated, tasks -> tasks.stream().anyMatch(t -> t.collapse().collapsed())))
        .as("the metric collapsed")
        .isCloseTo(recorded, within(SHARE_TOLERANCE));
    new MarkdownTable(
            Path.of("../docs/evidence.md"),
            "### Threads that share readahead state",
            Baseline.UPDATE)
        .hasRow(label, Math.round(100 * recorded), Math.round(100 * byFaults), heldOut);
  }

  @Test
  void theKernelPassesTheTestOfSharesAgainstItself() {
    assertThat(read("two-outcomes"))
        .hasSize(4)
        .allSatisfy(
            setting -> {
              List<Boolean> runs =
                  setting.runs().stream().map(RecordedMixturesTest::looksCollapsed).toList();
              List<Double> differences =
                  Stream.generate(() -> resampledShare(runs))
                      .map(first -> first - resampledShare(runs))
                      .limit(RESAMPLES)
                      .toList();
              assertThat(share(differences, each -> Math.abs(each) <= SHARE_TOLERANCE + 1e-9))
                  .isGreaterThanOrEqualTo(0.95);
            });
  }

  private double resampledShare(List<Boolean> runs) {
    return share(random.ints(runs.size(), 0, runs.size()).boxed().toList(), runs::get);
  }

  private static boolean looksCollapsed(TimedRun run) {
    return run.tasks().stream()
        .anyMatch(task -> looksCollapsed(task.name(), task.majorFaults(), task.accesses()));
  }

  private static boolean looksCollapsed(TaskReport task) {
    return looksCollapsed(task.process(), task.record().majorFaults(), task.record().accesses());
  }

  /** A recording has no hits per task. Alone, a scan has one major fault for eight pages. */
  private static boolean looksCollapsed(String name, long majorFaults, long accesses) {
    return name.startsWith("scan") && majorFaults > 2 * accesses / 8;
  }

  private static double agreeing(List<TimedComparison> rows) {
    List<Medians> medians = new ArrayList<>();
    for (TimedComparison row : rows) {
      medians.addAll(row.medians().values());
      row.processes().forEach(process -> medians.add(Objects.requireNonNull(process.medians())));
    }
    return share(medians, Medians::agrees);
  }

  private static <T> double share(List<T> all, Predicate<T> counted) {
    return (double) all.stream().filter(counted).count() / all.size();
  }

  private static List<TimedSetting> read(String set) {
    return TimedSetting.read(TimedSetting.directories(RECORDINGS.resolve(set)));
  }
}
