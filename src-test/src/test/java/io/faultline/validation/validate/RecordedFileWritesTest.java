package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.study.runs.Plan;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
class RecordedFileWritesTest {

  /**
   * The process of {@code hunt/052} spends most of its time on pages that the flusher has locked.
   */
  @ParameterizedTest
  @CsvSource({"file-writes/6.12, .*", "file-writes/7.3, .*", "hunt/052, c"})
  void aWriterTakesItsRecordedTime(String name, String processes) throws InterruptedException {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/timed", name));
    TimedRun run = recording.runs().get(0);

    Map<String, Double> emulated =
        new Runner()
            .run(
                Plan.of(Stream.of(run), each -> List.of(recording.experiment(each))),
                each -> TimedOutcome.emulated(each).nanos())
            .of(run)
            .get(0);

    assertThat(TimedOutcome.recorded(run).nanos().entrySet())
        .filteredOn(time -> time.getKey().matches(processes))
        .isNotEmpty()
        .allSatisfy(
            time ->
                assertThat(emulated.get(time.getKey()))
                    .isCloseTo(time.getValue(), withinPercentage(25)));
  }
}
