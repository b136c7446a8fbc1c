package io.faultline.invariants;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.Experiment;
import io.faultline.determinism.StepByStep;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A random experiment has the same results step by step as when actors combine steps. Every third
 * seed draws a {@link RandomSmallLimit}. The properties are those of {@link RandomExperimentTest}.
 */
class RandomStepsTest {

  private static final int QUICK_SEEDS = 6;
  private static final int SEEDS = 150;
  private static final SpareRuntimes SPARES = new SpareRuntimes();

  @AfterAll
  static void closeRuntimes() {
    SPARES.close();
  }

  static LongStream firstSeeds() {
    return seeds().limit(QUICK_SEEDS);
  }

  static LongStream furtherSeeds() {
    return seeds().skip(QUICK_SEEDS);
  }

  private static LongStream seeds() {
    return RandomSeeds.of(SEEDS);
  }

  @Tag("random")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("furtherSeeds")
  void bothModesAgreeOnFurtherExperiments(long seed) {
    bothModesAgree(seed);
  }

  @Tag("integration")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void bothModesAgree(long seed) {
    String text = seed % 3 == 0 ? RandomSmallLimit.text(seed) : RandomExperiment.text(seed);
    // No other interleaving combines steps.
    Experiment experiment = CheckedRun.read(text, "interleaving=fifo");
    try {
      StepByStep.assertSame(
          StepByStep.results(() -> new Machine(experiment).run(SPARES)),
          StepByStep.results(() -> new Machine(experiment).stepByStep().run(SPARES)));
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e + "\n" + text, e);
    }
  }
}
