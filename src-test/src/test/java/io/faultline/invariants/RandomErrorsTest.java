package io.faultline.invariants;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies the checks of {@link RandomExperimentTest} with errors on every drive that can have them.
 */
class RandomErrorsTest {

  private static final int FIRST_SEEDS = 20;
  private static final int SEEDS = 100;

  static LongStream firstSeeds() {
    return RandomSeeds.of(SEEDS).limit(FIRST_SEEDS);
  }

  static LongStream furtherSeeds() {
    return RandomSeeds.of(SEEDS).skip(FIRST_SEEDS);
  }

  @Tag("random")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("furtherSeeds")
  void everyFurtherRunEndsAndKeepsTheRules(long seed) {
    everyRunEndsAndKeepsTheRules(seed);
  }

  @Tag("integration")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void everyRunEndsAndKeepsTheRules(long seed) {
    String text = RandomExperiment.text(seed);
    RandomExperimentTest.checkSeed(seed, text + RandomDevice.errors(seed, text), seed % 8 == 0);
  }
}
