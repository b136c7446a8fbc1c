package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole charge batches count towards {@code memory.high}, as in a recording. */
@Tag("integration")
class ChargeStockTest {

  @Test
  void eachBatchAboveTheLimitRetriesAndSleeps() {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/timed/high-stock"));
    TimedRun run = recording.runs().get(0);

    MachineReport report = new Machine(recording.experiment(run)).run();

    assertThat(report.pressure().machine().some().totalNanos())
        .isCloseTo(run.groups().get(0).counter("psi_some_ns"), withinPercentage(2));
    assertThat(report.memory().groups().get(0).events().high())
        .isEqualTo(run.groups().get(0).counter("high"));
  }
}
