package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.scaling.Scaling;
import io.faultline.invariants.RandomExperiment;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cache of results relies on the hashed text, so that text must omit nothing but the name. */
class CompleteHashTest {

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("faultline.test.seeds", 40));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theTextRestoresEveryComponent(long seed) {
    Experiment experiment = read(RandomExperiment.text(seed));
    // The sample of a trace has its own hash, but no file from which it could be read.
    boolean replays = experiment.processes().stream().anyMatch(each -> each.trace().isPresent());
    Experiment derived = new Scaling(replays ? 1 : 1.0 / 3).of(experiment).reseeded(seed + 1);
    for (Experiment each : List.of(experiment, derived)) {
      Experiment again = read(each.render());
      if (!again.equals(each)) {
        assertThat(again).usingRecursiveComparison().isEqualTo(each);
      }
    }
  }

  private static Experiment read(String text) {
    return ExperimentReader.text("generated", text).read();
  }
}
