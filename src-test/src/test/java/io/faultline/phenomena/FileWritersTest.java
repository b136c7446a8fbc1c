package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.CpuCosts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a task pays and waits for when it writes a file. */
class FileWritersTest {

  private static final String TASK = "processes.p.tasks.t.";
  private static final String WRITER =
      """
    kernel = "6.12"
    machine { cpus = 1, memory = 32MiB, lru = classic }
    devices.d.model = nvme
    swap.a { device = d, size = 8MiB }
    files.f { device = d, size = 2MiB }
    processes.p.tasks.t { file = f, pattern = sequential, write = true }
    """;

  private static long nanos(MachineReport report) {
    return report.tasks().get(0).record().virtualNanos();
  }

  @ParameterizedTest
  @CsvSource({
    "6.15, sequential, 0, 2, 64",
    "6.16, sequential, 0, 2, 2",
    "6.16, sequential, 1, 2, 12",
    "6.16, reverse, 0, 64, 64"
  })
  void aWritePaysForEachCallAlignedFolioAndPage(
      String kernel, String pattern, int first, int calls, int folios) {
    MachineReport report =
        Runs.text(
            WRITER,
            "kernel=" + kernel,
            TASK + "pattern=" + pattern,
            TASK + "first-page=" + first,
            TASK + "pages=64",
            TASK + "passes=2");
    CpuCosts costs = report.experiment().machine().cpu().costs();
    long eachPass =
        calls * costs.faultEntryNanos()
            + folios * costs.writeFolioNanos()
            + 64 * (costs.accessNanos() + costs.writePageNanos());
    long firstPass = folios * costs.pastCacheNanos() + 64 * costs.dirtyPageNanos();

    assertThat(nanos(report)).isEqualTo(2 * eachPass + firstPass);
  }

  @Test
  void twoWritersOfOneFileAreNoFasterThanOne() {
    MachineReport halves =
        Runs.text(
            WRITER,
            "machine.cpus=2",
            TASK + "pages=256",
            "processes.p.tasks.u={file=f, pattern=sequential, write=true, first-page=256}");

    assertThat(nanos(halves)).isCloseTo(nanos(Runs.text(WRITER)), withinPercentage(2));
  }

  @Test
  void theFlusherTakesItsTimeFromAWriterOnTheSameCpu() {
    String slow = WRITER + "files.f.size = 8MiB\n" + TASK + "think = 20us";
    MachineReport shared = Runs.text(slow);
    long written = shared.vmstat().get(VmstatItem.NR_WRITTEN);
    CpuCosts costs = shared.experiment().machine().cpu().costs();

    assertThat(written).isPositive();
    assertThat(nanos(shared) - nanos(Runs.text(slow, "machine.cpus=2")))
        .isCloseTo(written * costs.flushPageNanos(), withinPercentage(10));
  }
}
