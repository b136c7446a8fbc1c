package io.faultline.lab.advise;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Footprint;
import io.faultline.config.TaskSpec;
import io.faultline.config.diagnosis.Diagnosis;
import io.faultline.config.pasted.Guess;
import io.faultline.lab.advise.RangeAnswer.Emulated;
import io.faultline.lab.compare.ScaleChoice;
import io.faultline.lab.host.HostSigns;
import io.faultline.lab.runs.Runner;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SnapshotRangeTest {
  private static final ExperimentReader SNAPSHOT =
      ExperimentReader.text(
          "snapshot",
          """
          kernel = "6.12"
          machine { cpus = 1, memory = 4MiB }
          devices.sda.model = sata-ssd
          swap.sda { device = sda, size = 16MiB }
          processes.db {
            vmas.cool { pages = 1400, populate = true }
            tasks.t1 {
              repeat = 50
              phases = [{ vma = cool, pattern = random, write = true, accesses = 64, burst = 16, think = 200us }]
            }
          }
          push-out = false
          observed.seconds = 0
          """);

  private static Advice advice;

  @BeforeAll
  static void ask() throws InterruptedException {
    advice =
        new Consultation(
                Subject.of(SNAPSHOT), "", GoalChoice.of(null, null, null), ScaleChoice.AUTOMATIC)
            .advice(new Runner(), Follower.NOBODY, 2);
  }

  @Test
  void aSnapshotGetsARangeOverThreeWorkloadsAndNoPreciseGain() {
    assertThat(advice.text())
        .containsPattern("all 3 assumed workloads. Their wait time falls by \\d*0 to \\d+0 %")
        .doesNotContain("95 % CI", "% less time");
    assertThat(requireNonNull(advice.ranges()).workloads().stream().map(Emulated::waitChange))
        .hasSize(3)
        .doesNotHaveDuplicates();
    assertThat(advice.scripts()).containsKey("try.sh");
  }

  @Test
  void theKeysOfTheVerdictStay() {
    Verdict verdict = requireNonNull(advice.verdict());

    assertThat(requireNonNull(verdict.overall()).change()).isNegative();
    assertThat(verdict.effects()).hasSize(1);
  }

  @Test
  void aChangeThatSlowsOrKillsAnotherWorkloadIsWithdrawn() {
    Subject subject = Subject.of(SNAPSHOT);
    Runner runner = new Runner();
    SnapshotRange range =
        new SnapshotRange(
            subject,
            Diagnosis.of(HostSigns.of(SNAPSHOT)),
            new Trials(SNAPSHOT, runner, Goal.FASTEST, subject.host()),
            runner);
    Emulated helped = new Emulated("a", List.of(), List.of(), -0.3, -0.5);
    for (Emulated harmed :
        List.of(
            new Emulated("b", List.of(), List.of(), 0.01, 0.02),
            new Emulated("b", List.of(), List.of("db"), null, null))) {
      Advice answer =
          range.answer(advice, requireNonNull(advice.verdict()), List.of(helped, harmed));

      assertThat(answer.text()).contains("Recommendation: none.", "does not help every workload");
      assertThat(answer.scripts()).isEmpty();
    }
  }

  @Test
  void aVariantKeepsTheSizesAndTheCpuTime() {
    Experiment inferred = SNAPSHOT.read();
    for (Guess guess : Guess.ALL) {
      Experiment variant = SnapshotVariant.of(SNAPSHOT, guess).reader().read();

      assertThat(work(variant).pattern().word()).isEqualTo("hot-cold");
      assertThat(variant.machine().compressionRatio()).isEqualTo(guess.compressionRatio());
      assertThat(new Footprint(variant).pages()).isEqualTo(new Footprint(inferred).pages());
      assertThat(thinking(variant)).isCloseTo(thinking(inferred), within(1.0));
    }
  }

  @Test
  void aVariantKeepsAMeasuredCompressionRatio() {
    ExperimentReader measured = SNAPSHOT.set("machine.compression-ratio=1.7");

    assertThat(
            SnapshotVariant.of(measured, Guess.ALL.get(2))
                .reader()
                .read()
                .machine()
                .compressionRatio())
        .isEqualTo(1.7);
  }

  private static TaskSpec work(Experiment experiment) {
    return experiment.process("db").tasks().get(0).phases().get(0).work();
  }

  private static double thinking(Experiment experiment) {
    TaskSpec work = work(experiment);
    return (double) work.thinkNanos() * work.accesses() / work.burst();
  }
}
