package io.faultline.swapoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.Observation;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares swapoff on one CPU with recordings of Linux 6.12 and 7.3. */
@Tag("integration")
class OneCpuTest {

  private static final String SWAPOFF = "swapoff first";

  private static TimedRecording read(String name) {
    return TimedRecording.read(Path.of("src/test/resources/recordings/timed", name));
  }

  private static Double nanos(ExperimentReader reader, String process) {
    return Observation.asRecorded(new Machine(reader.read()).run())
        .nanosOfSurvivors()
        .getOrDefault(process, Double.NaN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunt/006", "hunt/045", "hunt-held-out/007"})
  void itEndsAtTheRecordedTick(String name) {
    TimedRecording recording = read(name);
    for (TimedRun run : recording.runs()) {
      assertThat(run.observation().nanosOfSurvivors().get(SWAPOFF))
          .as("run " + run.id())
          .isCloseTo(nanos(recording.reader(run), SWAPOFF), withinPercentage(5));
    }
  }

  @Test
  void itsPagesDoNotDisplaceThoseOfALaterProcess() {
    TimedRecording recording = read("hunt-held-out/007");
    TimedRun run = recording.runs().get(1);
    ExperimentReader reader = recording.reader(run);
    assertThat(run.observation().nanosOfSurvivors().get("b"))
        .isCloseTo(nanos(reader, "b"), withinPercentage(1))
        .isLessThan(0.9 * nanos(reader.set("rules.swapoff-activates=true"), "b"));
  }
}
