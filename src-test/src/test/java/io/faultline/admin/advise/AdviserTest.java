package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.admin.advise.Verdict.Alternative;
import io.faultline.admin.advise.Verdict.Change;
import io.faultline.admin.diagnosis.Note;
import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is recommended and what is said about it, on machines of 4 MiB. */
@Tag("integration")
class AdviserTest {

  private static final ModelError ERROR = new ModelError(0.10, 0.25);
  private static final List<Knob> KNOBS = List.of(MachineKnob.COMPRESSION, MachineKnob.SIZE);
  private static final Map<Knob, String> ZRAM = Map.of(MachineKnob.COMPRESSION, "zram with lz4");

  static final String SMALL =
      """
      kernel = "6.12", machine.memory = 4MiB, push-out = false
      devices.d { model = sata-ssd, spread = 0 }
      swap.a { device = d, size = 8MiB }
      processes.p.vmas.v.pages = 1200
      processes.p.tasks.t { vma = v, passes = 2, think = 80us, burst = 16, pattern = random, write = true }
      """;

  /** The pressure comes from a cgroup, so zram of any size leaves enough memory. */
  private static final String ROOMY =
      "machine.memory = 16MiB, groups.g.memory-max = 4MiB, processes.p.group = g\n";

  /** In 4 MiB, a second reclaimer sleeps in too_many_isolated, which would decide the times. */
  static final String ONE_CPU = "machine.cpus = 1\n";

  /** The seed has no pages to choose from. */
  private static final String EQUAL_PAGES = "processes.p.vmas.v.content = quarter-random\n";

  private final Runner runner = new Runner();

  private Trials trials(String more) {
    return new Trials(
        ExperimentReader.text("small", SMALL + more), runner, Goal.FASTEST, Host.UNKNOWN);
  }

  private static Selection selection(Trials trials, ModelError error) {
    return new Selection(trials, new Descent(trials, KNOBS), error, new StressCheck(trials));
  }

  @Test
  void seedsThatAgreeAreNotShownAsAnInterval() throws InterruptedException {
    Trials trials = trials(EQUAL_PAGES + "processes.p.tasks.t.pattern = sequential");

    assertThat(new VerdictText(new Adviser(trials, KNOBS, ERROR, 2).verdict()).document().text())
        .contains("(no CI, because all seeds agree)", "they say nothing about its accuracy")
        .doesNotContain("95 % CI");
  }

  @Test
  void theRunnerUpIsTheBestOtherCompressorAtItsBestSize() throws InterruptedException {
    Trials trials = trials(ONE_CPU);
    Verdict verdict = new Adviser(trials, KNOBS, ERROR, 2).verdict();
    assertThat(verdict.runs()).isEqualTo(runner.runsDone());
    Alternative runnerUp = Objects.requireNonNull(verdict.runnerUp());
    Map<Knob, String> named = Knob.copy(Map.of());
    for (Change change : runnerUp.set()) {
      named.put(
          change.name().equals(MachineKnob.SIZE.word())
              ? MachineKnob.SIZE
              : MachineKnob.COMPRESSION,
          change.advised());
    }
    double cost = trials.costs(List.of(named), Descent.SEEDS)[0];
    StressCheck stress = new StressCheck(trials);
    assertThat(stress.failure(named)).isEmpty();

    List<String> others = new ArrayList<>(trials.values(MachineKnob.COMPRESSION, Map.of()));
    assertThat(others.remove(verdict.set().get(0).advised())).isTrue();
    assertThat(others).contains(named.get(MachineKnob.COMPRESSION));
    for (String other : others) {
      for (String size : trials.values(MachineKnob.SIZE, Map.of(MachineKnob.COMPRESSION, other))) {
        Map<Knob, String> setting = Map.of(MachineKnob.COMPRESSION, other, MachineKnob.SIZE, size);
        if (trials.costs(List.of(setting), Descent.SEEDS)[0] <= cost - Descent.WORTH) {
          assertThat(stress.failure(setting)).as("%s is faster", setting).isPresent();
        }
      }
    }
    assertThat(new VerdictText(verdict).document().text())
        .containsPattern("Runner-up: .* % (more|less) time than the recommendation")
        .contains(
            "Assumed machine: Linux 6.12, 1 CPU, 4 MiB of memory, 8 MiB of swap on sata-ssd",
            "Assumed workload: p (4.69 MiB of anonymous memory, random writes).",
            "within 10 % of a real kernel's",
            "With twice the CPU costs");
    // --verify hands the settings to the recorder on one line.
    assertThat(
            Setting.apply(
                    ExperimentReader.text("small", SMALL + ONE_CPU),
                    String.join(", ", runnerUp.settings()))
                .read())
        .isEqualTo(trials.experiment(named));
  }

  @Test
  void fasterSwapIsTurnedDownIfItEmptiesTheInactiveListOfTheClassicLru()
      throws InterruptedException {
    assertThat(new StressCheck(trials(ROOMY)).failure(ZRAM).map(StressReport.Failure::harm))
        .contains("the OOM killer kills p in a longer run");
  }

  @Test
  void aRealMachineThatSwapsToADriveGetsZswapIfThatHelps() throws InterruptedException {
    Subject real =
        Subject.of(
            ExperimentReader.text(
                "small", SMALL + ROOMY + "observed.seconds = 1, machine.lru = mglru"));
    Trials trials = new Trials(real.reader(), runner, Goal.FASTEST, real.host());
    Verdict verdict = new Adviser(trials, KNOBS, ERROR, 2).verdict();
    assertThat(verdict.set().get(0).advised()).startsWith("zswap");
    assertThat(verdict.notes()).contains(Note.detail(ZswapPreference.NOTE));

    Map<Knob, String> zswap =
        Map.of(MachineKnob.COMPRESSION, "zswap with lz4", MachineKnob.SIZE, "50");
    assertThat(new ZswapPreference(trials, ERROR).among(List.of(ZRAM, zswap))).contains(zswap);
    assertThat(new ZswapPreference(trials, new ModelError(0.99, 0.99)).among(List.of(zswap)))
        .isEmpty();
    assertThat(new ZswapPreference(trials(""), ERROR).concerns(ZRAM)).isFalse();
    assertThat(Commands.of(ZRAM, trials.stated, trials.experiment(ZRAM), trials.host).warnings())
        .anyMatch(warning -> warning.text().startsWith("Restart the processes that swap"));
  }

  @Test
  void aGainWithinTheModelErrorIsNotRecommended() throws InterruptedException {
    Trials trials = trials(ONE_CPU);
    assertThat(selection(trials, ERROR).pruned(ZRAM).kept()).isEqualTo(ZRAM);
    assertThat(selection(trials, new ModelError(0.99, 0.99)).from(ZRAM)).isEmpty();
  }

  @Test
  void zramWithLzoIsNotTriedOnAnUnknownHostBecauseSomeKernelsLackIt() {
    assertThat(trials("").values(MachineKnob.COMPRESSION, Map.of()))
        .contains("zram with lz4", "zswap with lzo-rle")
        .doesNotContain("zram with lzo-rle");
  }

  @Test
  void aPartThatAddsLittleIsDropped() throws InterruptedException {
    Selection.Pruned pruned =
        selection(trials(ONE_CPU), ERROR)
            .pruned(
                Map.of(MachineKnob.COMPRESSION, "zram with lz4", MachineKnob.SWAPPINESS, "180"));
    assertThat(pruned.kept()).isEqualTo(ZRAM);
    assertThat(pruned.objections().get(0).part())
        .containsExactly(new Change("vm.swappiness", "60", "180"));
  }

  @Test
  void aGainThatVanishesOnASlowerCpuIsNotRecommended() throws InterruptedException {
    Trials trials = trials(ONE_CPU + "devices.d { model = nvme-pcie4, read = 30us }");
    Selection selection = selection(trials, ERROR);
    assertThat(selection.change(Map.of(), ZRAM, CpuCostScale.AS_SET)).isLessThan(-0.1);
    Selection.Pruned pruned = selection.pruned(ZRAM);
    assertThat(pruned.kept()).isEmpty();
    assertThat(pruned.objections().get(0).cpuCostFactor()).isEqualTo(2);
  }

  @Test
  void doublingTheCpuCostsDoublesTheTimeOfAWorkloadThatOnlyComputes() throws InterruptedException {
    Trials trials =
        trials(ONE_CPU + ROOMY + "processes.p.tasks.t.think = 0us, machine.cpu.time-slice = 1s");
    for (String kind : List.of("zram with zstd", "zswap with zstd")) {
      List<Map<Knob, String>> setting =
          List.of(Map.of(MachineKnob.COMPRESSION, kind, MachineKnob.SIZE, "100"));
      double usual = trials.costs(setting, 1)[0];
      assertThat(Math.exp(trials.costs(setting, 1, CpuCostScale.DOUBLED)[0] - usual))
          .as(kind)
          .isCloseTo(2, within(0.1));
      assertThat(Math.exp(trials.costs(setting, 1, CpuCostScale.HALVED)[0] - usual))
          .isCloseTo(0.5, within(0.025));
    }
  }

  @Test
  void aProcessThatPaysForAnothersGainIsNamed() throws InterruptedException {
    String neighbour =
        """
        machine.cpus = 1, devices.d.read = 150us
        processes.q.vmas.v.pages = 1
        processes.q.tasks.t { vma = v, pattern = sequential, accesses = 1000, think = 40us }
        """;
    Trials trials =
        new Trials(
            ExperimentReader.text("small", SMALL + ROOMY + neighbour),
            runner,
            Goal.fastest("p"::equals),
            Host.UNKNOWN);
    Verdict verdict = new Adviser(trials, List.of(MachineKnob.COMPRESSION), ERROR, 4).verdict();
    assertThat(verdict.slower()).containsExactly("q");
    assertThat(new VerdictText(verdict).document().text()).contains("Slower with this change: q.");
  }
}
