package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.validation.validate.KnownErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shuffled walk, the {@code madvise} calls and the contents of tmpfs, against recordings. */
@Tag("integration")
class RecordedStepsTest {
  private static final List<String> COUNTERS =
      TimedRun.words(
          "pgfault pgmajfault pswpin pswpout swap_ra swap_ra_hit pgscan_anon pgsteal_anon workingset_refault_anon pgactivate pgdeactivate pgrefill");

  @Test
  void countersAreWithinTenPercentAndTheTimeWithinFifteen() throws IOException {
    try (KnownErrors errors = KnownErrors.of("steps")) {
      for (String name :
          TimedRun.words(
              "shuffled willneed populate-read cold not-cold willneed-and-cold tmpfs-contents")) {
        compare(errors, name);
      }
    }
  }

  private static void compare(KnownErrors errors, String name) throws IOException {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/steps", name));
    assertThat(recording.runs()).isNotEmpty();
    for (TimedRun real : recording.runs()) {
      MachineReport emulated = new Machine(recording.experiment(real)).run();

      String run = KnownErrors.caseOf("steps/" + name, real);
      errors.within(
          0.15, run, "time in ms", real.slowestNanos() / 1e6, emulated.virtualNanos() / 1e6);
      for (String counter : COUNTERS) {
        VmstatItem item = VmstatItem.valueOf(counter.toUpperCase(Locale.ROOT));
        errors.within(
            0.1,
            run,
            counter,
            (double) real.counter(counter),
            (double) emulated.vmstat().get(item));
      }
    }
  }
}
