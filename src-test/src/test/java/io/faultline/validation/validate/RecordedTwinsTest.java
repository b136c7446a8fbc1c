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
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two identical cgroups, a and b, below one limit. */
@Tag("integration")
class RecordedTwinsTest {

  private static double nanos(List<Observation> runs, String process) {
    return runs.stream()
        .mapToDouble(run -> Objects.requireNonNull(run.nanosOfSurvivors().get(process)))
        .sum();
  }

  @Test
  void theFirstCgroupIsSlowerWhereReclaimStopsBetweenCgroups() throws IOException {
    try (KnownErrors errors = KnownErrors.of("twins")) {
      compare(errors, "6.1", "one", "two", false);
      compare(errors, "6.12", "two", "one", true);
      compare(errors, "7.3", "one", "two", true);
    }
  }

  private static boolean fits(double ratio, boolean slower) {
    return slower ? ratio > 1.2 : ratio >= 1 / 1.2 && ratio <= 1.2;
  }

  private static void compare(
      KnownErrors errors, String release, String inA, String inB, boolean slower)
      throws IOException {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/timed/twins", release));
    List<TimedRun> classic =
        recording.runs().stream()
            .filter(run -> recording.reader(run).read().machine().lru().equals(Lru.CLASSIC))
            .toList();
    List<MachineReport> reports =
        classic.stream().map(run -> new Machine(recording.experiment(run)).run()).toList();
    List<Observation> recorded = classic.stream().map(TimedRun::observation).toList();
    List<Observation> emulated = reports.stream().map(Observation::of).toList();

    double real = nanos(recorded, inA) / nanos(recorded, inB);
    double ratio = nanos(emulated, inA) / nanos(emulated, inB);
    assertThat(fits(real, slower)).as("the recorded ratio %s", real).isTrue();
    errors.compare("twins/" + release, "ratio of the times", real, ratio, fits(ratio, slower));
    assertThat(Findings.of(Summary.of(reports.get(0), 0)))
        .filteredOn(
            line -> line.contains("cgroup pod tends to take more from its earlier children"))
        .hasSize(slower ? 1 : 0);
  }
}
