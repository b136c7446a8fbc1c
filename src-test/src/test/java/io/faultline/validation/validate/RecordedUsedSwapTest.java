package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sequential reader of tmpfs on a used swap area. */
class RecordedUsedSwapTest {
  private static List<TimedSetting> settings(String name) {
    return TimedSetting.read(
        List.of(Path.of("src/test/resources/recordings/timed/used-swap", name)));
  }

  private static MachineReport emulated(TimedSetting setting, TimedRun run, int percent) {
    MachineReport report = new Machine(setting.recording().reader(run).read()).run();
    assertThat(report.tasks().get(0).record().virtualNanos())
        .as("run %s", run.id())
        .isCloseTo(run.tasks().get(0).elapsedNanos(), withinPercentage(percent));
    return report;
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.12", "7.3"})
  void theSameHistoryGivesTheSameTime(String release) {
    for (TimedSetting setting : settings(release)) {
      for (TimedRun run : setting.runs()) {
        assertThat(emulated(setting, run, 10).invariantsHold()).isTrue();
      }
    }
  }

  /** With more CPUs, the scheduler decides whose cluster the file begins in. */
  @Test
  void onOneCpuItGivesTheSameHits() {
    for (TimedSetting setting : settings("one-cpu")) {
      for (TimedRun run : setting.runs()) {
        MachineReport report = emulated(setting, run, 10);
        assertThat(report.vmstat().get(VmstatItem.SWAP_RA_HIT))
            .as("run %s", run.id())
            .isEqualTo(run.counters().get("swap_ra_hit"));
      }
    }
  }

  @Tag("integration")
  @Test
  void theHolesOfARunningServiceCostWhatWasRecorded() {
    for (TimedSetting setting : settings("holes")) {
      assertThat(emulated(setting, setting.runs().get(0), 15).invariantsHold()).isTrue();
    }
  }
}
