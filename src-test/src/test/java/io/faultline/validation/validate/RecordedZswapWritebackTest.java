package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills and writeback of zswap on Debian's kernels, run by run. */
class RecordedZswapWritebackTest {

  private static final Path RECORDINGS =
      Path.of("src/test/resources/recordings/timed/zswap-writeback");

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "unused-6.12",
        "unused-7.3",
        "unused-7.3-settings",
        "stale-shrinker",
        "walkers-1-cpu",
        "walkers-4-cpus"
      })
  void killsAgreeAndWritebackIsWithinAQuarter(String name) {
    TimedRecording recording = TimedRecording.read(RECORDINGS.resolve(name));
    for (TimedRun real : recording.runs()) {
      MachineReport run = new Machine(recording.experiment(real)).run();

      assertThat(run.killed()).hasSize(real.kills().size());
      assertThat(run.vmstat().get(VmstatItem.ZSWPWB))
          .isCloseTo(real.counter("zswpwb"), withinPercentage(25));
      assertThat(run.devices().get(0).statistics().writeRequests())
          .isCloseTo(real.counter("drive_writes"), withinPercentage(25));
    }
  }

  @Test
  void writebackAtTheLimitCountsMaxEvents() {
    TimedRecording recording = TimedRecording.read(RECORDINGS.resolve("stale-shrinker"));
    TimedRun real = recording.runs().get(2);

    assertThat(new Machine(recording.experiment(real)).run().memory().groups())
        .filteredOn(group -> group.name().equals("g"))
        .singleElement()
        .satisfies(
            group ->
                assertThat(group.events().max())
                    .isCloseTo(real.groups().get(0).counter("max"), withinPercentage(25)));
  }
}
