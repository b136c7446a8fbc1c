package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.assertThat;
import io.faultline.actors.observe.VmstatItem;
import org.junit.jupiter.params.ParameterizedTest;
import io.faultline.actors.machine.MachineReport;
import java.util.List;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import io.faultline.actors.machine.Machine;
import org.junit.jupiter.params.provider.ValueSource;
import io.faultline.validation.record.TimedRun;
import static org.assertj.core.api.Assertions.withinPercentage;
/** A sequential reader of tmpfs on a used swap area. */
class RecordedUsedSwapTest {
  private static List<TimedSetting> settings(String name) {
    return TimedSetting.read(List.of(Path.of("src/test/resources/recordings/timed/used-swap", name)));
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
  void theSameHistoryGivesTheSameTimeAndHits(String release) {
    for (TimedSetting setting : settings(release)) {
      for (TimedRun run : setting.runs()) {
        assertThat(emulated(setting, run, 10).vmstat().get(VmstatItem.SWAP_RA_HIT))
            .isCloseTo(run.counters().get("swap_ra_hit"), within(20L));
      }
    }
  }

  @Test
  void theHolesOfARunningServiceCostWhatWasRecorded() {
    for (TimedSetting setting : settings("holes")) {
      assertThat(emulated(setting, setting.runs().get(0), 15).invariantsHold()).isTrue();
    }
  }
}
