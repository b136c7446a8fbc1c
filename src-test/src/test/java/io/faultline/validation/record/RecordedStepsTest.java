package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shuffled walk, the {@code madvise} calls and the contents of tmpfs, against recordings. */
@Tag("integration")
class RecordedStepsTest {
  private static final List<String> COUNTERS =
      TimedRun.words(
          "pgfault pgmajfault pswpin pswpout swap_ra swap_ra_hit pgscan_anon pgsteal_anon workingset_refault_anon pgactivate pgdeactivate");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shuffled",
        "willneed",
        "populate-read",
        "cold",
        "not-cold",
        "willneed-and-cold",
        "tmpfs-contents"
      })
  void countersAreWithinTenPercentAndTheTimeWithinFifteen(String name) {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/steps", name));
    assertThat(recording.runs()).isNotEmpty();
    for (TimedRun real : recording.runs()) {
      MachineReport emulated = new Machine(recording.experiment(real)).run();

      assertThat(emulated.virtualNanos())
          .as(real.setting())
          .isCloseTo(real.slowestNanos(), withinPercentage(15));
      for (String counter : COUNTERS) {
        // MGLRU activates too few pages with and without MADV_COLD; see the README of the
        // recordings.
        if (!(List.of("cold", "not-cold").contains(name)
            && real.setting().contains("mglru")
            && counter.equals("pgactivate"))) {
          assertThat(emulated.vmstat().get(VmstatItem.valueOf(counter.toUpperCase(Locale.ROOT))))
              .as("%s %s", real.setting(), counter)
              .isCloseTo(real.counter(counter), withinPercentage(10));
        }
      }
    }
  }
}
