package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Release;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random experiments on kernels that were never released. The properties are those of {@link
 * RandomSeeds}.
 */
class RandomOverridesTest {

  private static final int QUICK_SEEDS = 5;
  private static final int SEEDS = 60;

  private static final SpareRuntimes SPARES = new SpareRuntimes();

  @AfterAll
  static void closeRuntimes() {
    SPARES.close();
  }

  static LongStream firstSeeds() {
    return RandomSeeds.of(SEEDS).limit(QUICK_SEEDS);
  }

  static LongStream furtherSeeds() {
    return RandomSeeds.of(SEEDS).skip(QUICK_SEEDS);
  }

  @Tag("random")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("furtherSeeds")
  void everyFurtherRunEndsAndKeepsItsInvariants(long seed) {
    everyRunEndsAndKeepsItsInvariants(seed);
  }

  @Tag("integration")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void everyRunEndsAndKeepsItsInvariants(long seed) {
    ExperimentReader reader =
        RandomOverrides.added(
            ExperimentReader.text("checked", RandomExperiment.text(seed)),
            seed,
            10 + (int) (seed % 5) * 20);
    try {
      Experiment experiment = reader.read();
      assertThat(experiment.kernel().overrides()).isNotEmpty();
      assertThat(CheckedRun.read(experiment.render()).render()).isEqualTo(experiment.render());
      RandomExperimentTest.run(experiment, new Machine(experiment), SPARES)
          .ifPresent(CheckedRun::verify);
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e + "\n" + reader.flat(), e);
    }
  }

  /**
   * {@code bisect} relies on this: only the rules decide a run, and not the number of its release.
   */
  @Tag("integration")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void aReleaseWithAllRulesOfAnotherRunsLikeIt(long seed) {
    ExperimentReader reader =
        ExperimentReader.text("checked", RandomExperiment.text(seed)).set("interleaving=fifo");
    Experiment original = reader.read();
    Release other = original.kernel().since(7, 0) ? Release.V6_19 : Release.V7_3;
    reader = reader.set("kernel=" + other);
    for (String setting : original.kernel().settingsOver(other)) {
      reader = reader.set(setting);
    }

    assertThat(eventHash(reader.read())).isEqualTo(eventHash(original));
  }

  private static Optional<Object> eventHash(Experiment experiment) {
    return RandomExperimentTest.run(experiment, new Machine(experiment).withEventHash(), SPARES)
        .map(MachineReport::eventHash);
  }
}
