package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After a push-out to a drive, MGLRU either promotes a table in its first walk, or activates it
 * during eviction. A seed need not select the same outcome in the kernel as in the emulation.
 */
@Tag("integration")
class RecordedActivationTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/recordings/steps/cold-seeds");

  /** One percent of the table. */
  private static final Offset<Long> PAGES = within(15L);

  @Test
  void theSeedsCoverBothRecordedOutcomes() throws IOException {
    TimedRecording recording = TimedRecording.read(DIRECTORY);
    List<TimedRun> runs = recording.runs();
    List<Long> active =
        Pattern.compile(" nr_active_anon=(\\d+)")
            .matcher(Files.readString(DIRECTORY.resolve("console.log")))
            .results()
            .map(match -> Long.valueOf(match.group(1)))
            .toList();
    assertThat(active).hasSameSizeAs(runs);
    assertThat(runs)
        .extracting(run -> run.counter("pgactivate") > run.counter("pgrefill"))
        .contains(true, false);

    List<MachineReport> emulated =
        runs.stream().map(run -> new Machine(recording.experiment(run)).run()).toList();

    for (int i = 0; i < runs.size(); i++) {
      TimedRun real = runs.get(i);
      long activePages = active.get(i);
      assertThat(emulated)
          .anySatisfy(
              report -> {
                assertThat(report.vmstat().get(VmstatItem.PGACTIVATE))
                    .isCloseTo(real.counter("pgactivate"), PAGES);
                assertThat(report.vmstat().get(VmstatItem.PGREFILL))
                    .isCloseTo(real.counter("pgrefill"), PAGES);
                assertThat(report.memory().activeAnon()).isCloseTo(activePages, PAGES);
              });
    }
  }
}
