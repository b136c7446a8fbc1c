package io.faultline.invariants;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies the checks of {@link RandomExperimentTest} with errors on every drive that can have them.
 */
@Tag("campaign")
class RandomErrorsTest {

  static LongStream seeds() {
    return RandomSeeds.of(100);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyRunEndsAndKeepsTheRules(long seed) {
    String text = RandomExperiment.text(seed);
    RandomExperimentTest.checkSeed(seed, text + RandomDevice.errors(seed, text), seed % 8 == 0);
  }
}
