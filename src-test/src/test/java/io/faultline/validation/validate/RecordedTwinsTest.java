package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Lru;
import io.faultline.study.report.Findings;
import io.faultline.study.report.Summary;
import io.faultline.study.runs.Observation;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two identical cgroups, a and b, below one limit. */
@Tag("integration")
class RecordedTwinsTest {

  private static double nanos(List<Observation> runs, String process) {
    return runs.stream()
        .mapToDouble(run -> Objects.requireNonNull(run.nanosOfSurvivors().get(process)))
        .sum();
  }

  @ParameterizedTest
  @CsvSource({"6.1, one, two, false", "6.12, two, one, true", "7.3, one, two, true"})
  void theFirstCgroupIsSlowerWhereReclaimStopsBetweenCgroups(
      String release, String inA, String inB, boolean slower) {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/timed/twins", release));
    List<TimedRun> classic =
        recording.runs().stream()
            .filter(run -> recording.reader(run).read().machine().lru().equals(Lru.CLASSIC))
            .toList();
    MachineReport report = new Machine(recording.reader(classic.get(0)).read()).run();
    List<Observation> recorded = classic.stream().map(TimedRun::observation).toList();
    List<Observation> emulated = List.of(Observation.of(report));

    assertThat(nanos(recorded, inA) / nanos(recorded, inB))
        .isBetween(slower ? 1.2 : 1 / 1.2, slower ? Double.MAX_VALUE : 1.2);
    if (slower) { // The emulated 6.1 is uneven too, which docs/findings.md lists as an error.
      assertThat(nanos(emulated, inA) / nanos(emulated, inB)).isGreaterThan(1.2);
    }
    assertThat(Findings.of(Summary.of(report, 0)))
        .filteredOn(
            line -> line.contains("cgroup pod tends to take more from its earlier children"))
        .hasSize(slower ? 1 : 0);
  }
}
