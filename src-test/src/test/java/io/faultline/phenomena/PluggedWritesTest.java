package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.ExperimentReader;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OOM kills while swap writes wait in the block plug of a readahead window. */
@Tag("integration")
class PluggedWritesTest {

  private static TimedRecording recording(String name) {
    return TimedRecording.read(Path.of("src/test/resources/recordings/timed", name));
  }

  @ParameterizedTest
  @CsvSource({
    "6.1, 128, 3, 1", "7.3, 128, 3, 1", "6.1, 128, 0, 0", "7.3, 128, 0, 0",
    "6.1, 1024, 3, 0", "6.12.24, 1024, 3, 0", "6.12.35, 1024, 3, 1", "6.12, 1024, 3, 1",
    "6.12.25, 1024, 3, 0", "6.12.34, 128, 3, 0", "6.15.3, 1024, 3, 0", "6.15.4, 1024, 3, 1",
    "6.1, 4096, 3, 0", "7.3, 4096, 3, 1", "7.3, 16384, 3, 0"
  })
  void aCgroupIsKilledIfItFitsIntoThePlug(String kernel, int dirty, int pageCluster, int kills) {
    TimedRecording sample = recording("plugged-writes");
    MachineReport report =
        new Machine(
                sample
                    .reader(sample.runs().get(0))
                    .set("kernel=\"" + kernel + "\"")
                    .set("vm.page-cluster=" + pageCluster)
                    .set("processes.p.vmas.dirty.pages=" + dirty)
                    .set("groups.g.memory-max=" + 4 * (dirty + dirty / 512 + 64) + "KiB")
                    .read())
            .run();

    assertThat(report.killed()).hasSize(kills);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plugged-writes", "hunt/103", "hunt/197"})
  void asManyRunsAreKilledAsOnLinux(String name) {
    TimedRecording recording = recording(name);

    assertThat(recording.runs())
        .filteredOn(run -> !new Machine(recording.experiment(run)).run().killed().isEmpty())
        .hasSameSizeAs(recording.runs().stream().filter(TimedRun::killed).toList());
  }

  @Test
  void aWriterThatSleepsForABioKeepsNoPlaceInTheThrottle() {
    assertFinishes(
        """
        kernel = "5.4"
        machine.cpus = 32
        processes.p { copies = 32, vmas.m.pages = 256, tasks.t { vma = m, pattern = random } }
        """);
  }

  @Test
  void writersToTwoThrottledDrivesDoNotDeadlock() {
    assertFinishes(
        """
        kernel = "6.11"
        machine.cpus = 2
        devices.d1 { model = nvme, queue-depth = 4 }
        swap.s1 { device = d1, size = 64MiB, priority = 1 }
        processes.p { copies = 64, vmas.m.pages = 128, tasks.t { vma = m, pattern = sequential, write = true } }
        """);
  }

  private static void assertFinishes(String writers) {
    String machine =
        """
        machine.memory = 16MiB
        init = parallel
        devices.d0 { model = nvme, queue-depth = 2 }
        swap.s0 { device = d0, size = 64MiB, priority = 1 }
        """;

    assertThat(
            new Machine(ExperimentReader.text("writers", writers + machine).read())
                .run()
                .invariantsHold())
        .isTrue();
  }

  @Test
  void aThrottledSwapoffDoesNotDeadlockOnThePlugOfAPreemptedTask() {
    TimedRecording recording = recording("hunt/180");

    assertThat(new Machine(recording.experiment(recording.runs().get(1))).run().invariantsHold())
        .isTrue();
  }
}
