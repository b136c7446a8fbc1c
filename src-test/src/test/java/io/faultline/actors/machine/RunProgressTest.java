package io.faultline.actors.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.SwapHistory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class RunProgressTest {

  private static final String BACKGROUND =
      "processes.p.tasks.b { vma = v, pattern = random, background = true }";

  private static Experiment with(String more) {
    return ExperimentReader.text(
            "t",
            """
            devices.d.model = nvme
            swap.s { device = d, size = 64MiB }
            processes.p { vmas.v.pages = 2048, tasks.t { vma = v, pattern = sequential } }
            """
                + more)
        .read();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        BACKGROUND,
        "processes.p.tasks.t { warm-up = 2048, passes = 4, think = 10us }",
        "swapoff.o.area = s",
        "builds.make { units = 30, pages = 16, revisits = 8, bursts = 2, cpu = 1ms, spread = 1 }"
      })
  void theShareGrowsInSmallStepsFromTheSetupToTheEnd(String more) {
    Experiment experiment = with(more);
    RunProgress progress = new RunProgress(experiment);
    List<Double> shares = new ArrayList<>(List.of(progress.share()));
    List<Double> inSetup = new ArrayList<>();

    // This bound is asked for after each instant.
    new Machine(experiment, progress)
        .deliveringAtMost(0)
        .andForPeriodicWork(
            now -> {
              shares.add(progress.share());
              if (progress.isInSetup()) {
                inSetup.add(progress.share());
              }
              return Integer.MAX_VALUE;
            })
        .run();

    assertThat(shares).startsWith(0.0);
    assertThat(inSetup.stream().distinct()).hasSizeGreaterThan(5).allMatch(share -> share < 1);
    for (int i = 1; i < shares.size(); i++) {
      assertThat(shares.get(i) - shares.get(i - 1)).isBetween(0.0, 0.2);
    }
    assertThat(progress.share()).isCloseTo(1, within(1e-9));
  }

  @Test
  void thePassesOfABackgroundTaskAreNoWork() {
    assertThat(ExpectedWork.of(with(BACKGROUND + "\nprocesses.p.tasks.b.passes = 1000")))
        .isEqualTo(ExpectedWork.of(with(BACKGROUND)));
  }

  @Test
  void theHistoryOfSwapIsCountedWhileTheMachineIsBuilt() {
    Experiment experiment = with("used-swap { size = 1MiB, freed = 32MiB }");
    long steps = SwapHistory.steps(experiment.usedSwap().orElseThrow());
    List<Long> reported = new ArrayList<>();

    var unused = new MachineState(experiment, reported::add);

    assertThat(reported).hasSizeGreaterThan(5);
    assertThat(reported.get(reported.size() - 1)).isBetween(steps - reported.get(0), steps);
    RunProgress progress = new RunProgress(experiment);
    progress.playedHistory(steps / 2);
    assertThat(progress.share()).isStrictlyBetween(0.0, 0.5);
  }
}
