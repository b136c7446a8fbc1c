package io.faultline.study.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.actors.machine.MachineReport;
import io.faultline.app.Typed;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.ChangeText;
import io.faultline.study.output.Figures;
import io.faultline.study.report.Headline;
import io.faultline.study.report.RunTables;
import io.faultline.study.report.SharingSummary;
import io.faultline.study.report.SharingSummary.Obstacle;
import io.faultline.study.report.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code run} and {@code compare} say about shared readahead state. */
@Tag("integration")
class SharingStudyTest {

  private static final String LOCK_STEP =
      """
      kernel = "7.3"
      machine.cpus = 8
      devices.d { model = nvme, spread = 0 }
      swap.s { device = d, size = 64MiB }
      objects { table.pages = 512, index.pages = 8192 }
      processes.a.tasks.scan { object = table, access = map, pattern = sequential, start = 1ms }
      processes.b.tasks.lookup { object = index, access = map, pattern = random, background = true }
      """;

  private static final String THREADS =
      """
      machine.cpus = 4
      devices.d.model = virtio-blk
      swap.s { device = d, size = 16MiB }
      processes.p {
        vmas { heap.pages = 1024, other.pages = 1024 }
        tasks.gc { vma = heap, pattern = sequential }
        tasks.request { vma = heap, pattern = random, copies = 3, think = 20us, background = true }
      }
      """;

  private static Experiment read(String text) {
    return ExperimentReader.text("t", text).read();
  }

  private static Summary run(String text) {
    return new SingleRun(read(text)).run().summary();
  }

  private static String file(Path directory, String text) throws IOException {
    return Files.writeString(directory.resolve("t.conf"), text).toString();
  }

  @Test
  void theCostComesBeforeTheCause() {
    assertThat(Headline.of(run(LOCK_STEP)).sentence())
        .startsWith("Sharing readahead state makes a.scan ")
        .containsSubsequence(
            "times slower", "mean of 3 seeds", "b.lookup", "per access", "a.scan collapsed");
  }

  @Test
  void theFirstLineHasTheMeanAndTheRangeOfAllSeeds() {
    String text = LOCK_STEP + "devices.d.spread = 1\nprocesses.b.tasks.lookup.copies = 4";
    Summary summary = run(text);
    RunTables tables = new RunTables(summary, 1, false, true);
    int seeds = Objects.requireNonNull(summary.sharing()).seeds();
    DoubleSummaryStatistics shared = new DoubleSummaryStatistics();
    DoubleSummaryStatistics own = new DoubleSummaryStatistics();
    DoubleSummaryStatistics ratios = new DoubleSummaryStatistics();
    for (int i = 0; i < seeds; i++) {
      Experiment seeded = read(text).reseeded(summary.seed() + i);
      double with = MachineMetrics.value("slowest", new Machine(seeded).run());
      double without =
          MachineMetrics.value(
              "slowest", new Machine(seeded.withPrivateReadahead().orElseThrow()).run());
      shared.accept(with);
      own.accept(without);
      ratios.accept(with / without);
    }

    assertThat(seeds).isGreaterThan(1);
    assertThat(Headline.sentences(summary).get(0))
        .contains(
            "a.scan %s: %s, against %s with"
                .formatted(
                    ChangeText.speed(shared.getSum() / own.getSum()),
                    Figures.duration(shared.getAverage()),
                    Figures.duration(own.getAverage())),
            "(mean of "
                + seeds
                + " seeds, range "
                + ChangeText.speed(ratios.getMin()).split(" ", -1)[0])
        .endsWith(" to " + ChangeText.speed(ratios.getMax()) + ").");
    assertThat(tables.screen().text())
        .containsSubsequence("those of the first seed alone", "collapsed for", "elapsed time")
        .contains("assumed workload, " + seeds + " seeds");
    assertThat(tables.document().text())
        .containsPattern(
            "mean \\(" + seeds + " seeds\\) +range\n a.scan .* slower .* to .* slower\n");
  }

  @Test
  void undecidedEffectsShareASentenceAndDoNotHideTheSpentHits() {
    String report = Typed.typed("run", "mixed").out();

    assertThat(report.substring(0, report.indexOf("\n\n")))
        .containsOnlyOnce("undecided")
        .contains("p2.rnd and p1.seq (", "p2.rnd spent readahead hits that p1.seq earned.");
    assertThat(report).containsPattern("\n p1.seq +elapsed .* undecided ");
  }

  @Test
  void theCountsOfOneSeedFollowTheMeans() {
    String timed = "devices.d.spread = 1\nprocesses.p.tasks.gc.duration = 20ms";
    assertThat(String.join("\n", Headline.sentences(run(THREADS + timed))))
        .containsSubsequence("readahead state", " seeds", "first seed alone", "p.gc made ");
  }

  @Test
  void aScheduleGetsNoVerdict() {
    assertThat(Headline.sentences(run(THREADS + "schedule = \"p.gc/swapin_readahead\"")).get(0))
        .contains("undecided", "schedule");
  }

  @Test
  void aSwapoffSharesTheStateWithATask() {
    assertThat(Objects.requireNonNull(run(THREADS + "swapoff.off.area = s").sharing()).effects())
        .anyMatch(each -> each.metric().equals("swapoffs.off.elapsedNanos"));
  }

  @Test
  void aGainIsNotDescribedAsTheft() {
    String text = new RunTables(run(THREADS), 1, false, false).document().text();
    assertThat(text.lines().findFirst().orElseThrow()).contains("makes p.gc", "faster: ");
    assertThat(text).contains("the 3 tasks p.request-*").doesNotContain("Stolen");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "readahead = vma | true",
        "readahead = vma, processes.p.tasks.request { copies = 1, vma = other } | false",
        "readahead.scope = task | false",
        "readahead.algorithm = fixed | false",
        "machine.page-cluster = 0 | false",
        "devices.d.model = zram | false"
      })
  void onlyTasksThatUseOneStateShareIt(String setting, boolean shares) {
    assertThat(run(THREADS + setting).sharing() != null).isEqualTo(shares);
  }

  @ParameterizedTest
  @CsvSource({"khlebnikov-2012"})
  void aControlThatWouldChangeTheHeuristicDecidesNothing(String algorithm) {
    assertThat(Headline.sentences(run(LOCK_STEP + "readahead.algorithm = " + algorithm)).get(0))
        .contains("undecided", "no equivalent");
  }

  @ParameterizedTest
  @CsvSource({"1000, 5, 3,", "500000, 1, 1,", "2000000, 0, 0, LARGE"})
  void theWorkDecidesTheNumberOfRuns(long work, int runs, int seeds, @Nullable Obstacle obstacle) {
    List<Experiment> made = new ArrayList<>();
    SharingSummary found =
        study(
            work,
            each -> {
              made.add(each);
              return RunResult.of(new Machine(each).run());
            });
    assertThat(made).hasSize(runs);
    assertThat(found.seeds()).isEqualTo(seeds);
    assertThat(found.obstacle()).isEqualTo(obstacle);
  }

  @ParameterizedTest
  @CsvSource({"1, CONTROL_KILLED", "2, SEED_KILLED"})
  void aKillPreventsEveryVerdict(long seed, Obstacle obstacle) {
    SharingSummary found =
        study(
            1000,
            each ->
                each.seed() == seed
                    ? new RunResult.Killed(each, Optional.empty(), "killed")
                    : RunResult.of(new Machine(each).run()));
    assertThat(found.obstacle()).isEqualTo(obstacle);
    assertThat(found.effects()).noneMatch(each -> each.verdict().hasDirection());
  }

  private static SharingSummary study(long work, Function<Experiment, RunResult> emulate) {
    MachineReport run = new Machine(read(THREADS + "devices.d.spread = 1")).run();
    return Objects.requireNonNull(
        new SharingStudy(run, work, emulate).summary(SharingSummary.Commands.UNKNOWN));
  }

  @Test
  void aLargeRunPrintsItsControlButKeepsTheKeyOfACollapse(@TempDir Path directory)
      throws IOException {
    String file =
        file(
            directory,
            LOCK_STEP
                + "processes.c { vmas.v.pages = 8, tasks.t { vma = v, pattern = sequential, accesses = 17000000 } }");
    String command = "run " + file + " --set readahead=vma --seed 1";
    String control = command + " --set readahead.scope=task";
    assertThat(Typed.typed(command.split(" ", -1)).out())
        .contains("too large", "\n  faultline " + control + "\n");
    assertThat(Typed.typed(control.split(" ", -1)).out()).startsWith("The run took");
    assertThat(
            Typed.typed((command + " --format json").split(" ", -1))
                .json()
                .at("/control/tasks/0/confirmed")
                .asBoolean())
        .isTrue();
  }
}
