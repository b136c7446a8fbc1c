package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sequential reader of tmpfs on a used swap area. */
class RecordedUsedSwapTest {
  private static final int PERCENT = 10;

  private static List<TimedSetting> settings(String name) {
    return TimedSetting.read(
        List.of(Path.of("src/test/resources/recordings/timed/used-swap", name)));
  }

  private static MachineReport emulated(TimedSetting setting, TimedRun run) {
    MachineReport report = new Machine(setting.recording().reader(run).read()).run();
    assertThat(report.tasks().get(0).record().virtualNanos())
        .as("run %s", run.id())
        .isCloseTo(run.tasks().get(0).elapsedNanos(), withinPercentage(PERCENT));
    return report;
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.12", "7.3"})
  void theSameHistoryGivesTheSameTime(String release) {
    for (TimedSetting setting : settings(release)) {
      for (TimedRun run : setting.runs()) {
        assertThat(emulated(setting, run).invariantsHold()).isTrue();
      }
    }
  }

  /** With more CPUs, the scheduler decides whose cluster the file begins in. */
  @Test
  void onOneCpuItGivesTheSameHits() {
    for (TimedSetting setting : settings("one-cpu")) {
      for (TimedRun run : setting.runs()) {
        MachineReport report = emulated(setting, run);
        assertThat(report.vmstat().get(VmstatItem.SWAP_RA_HIT))
            .as("run %s", run.id())
            .isEqualTo(run.counters().get("swap_ra_hit"));
      }
    }
  }

  @Tag("integration")
  @Test
  void theHolesOfARunningServiceCostWhatWasRecorded() throws IOException {
    try (KnownErrors errors = KnownErrors.of("holes")) {
      for (TimedSetting setting : settings("holes")) {
        TimedRun run = setting.runs().get(0);
        MachineReport report = new Machine(setting.reader().read()).run();
        assertThat(report.invariantsHold()).isTrue();
        errors.within(
            PERCENT / 100.0,
            KnownErrors.caseOf("used-swap/holes", run),
            "time in ms",
            run.tasks().get(0).elapsedNanos() / 1e6,
            report.tasks().get(0).record().virtualNanos() / 1e6);
      }
    }
  }
}
