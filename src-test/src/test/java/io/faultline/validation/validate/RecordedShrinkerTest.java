package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cgroup at its limit on Linux 6.12, with zswap's shrinker on and off. */
class RecordedShrinkerTest {

  private static final TimedRecording RECORDING =
      TimedRecording.read(Path.of("src/test/resources/recordings/timed/zswap-shrinker"));

  static List<TimedRun> runs() {
    return RECORDING.runs();
  }

  @Test
  void reclaimTakesPopulatedTmpfsPagesAtTheFirstScan() {
    String text =
        """
        kernel = "6.12", push-out = false, machine.lru = classic, zswap {}, groups.g {}
        devices.d.model = nvme, swap.a { device = d, size = 16MiB }
        objects.cold { group = g, pages = 512 }
        memory-reclaim.r { group = g, amount = 512KiB }
        processes.p { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential, sleep = 100ms } }
        """;
    MachineReport report =
        new Machine(FormerDefaults.ofStored(ExperimentReader.text("cold", text)).read()).run();

    assertThat(report.vmstat().get(VmstatItem.PGSCAN_ANON))
        .isPositive()
        .isEqualTo(report.vmstat().get(VmstatItem.ZSWPOUT));
  }

  @Tag("integration")
  @ParameterizedTest(name = "run {index}")
  @MethodSource("runs")
  void theEmulationIsWithinAFifth(TimedRun run) {
    MachineReport report = new Machine(RECORDING.reader(run).seed(run.seed()).read()).run();

    for (VmstatItem item :
        List.of(
            VmstatItem.ZSWPOUT,
            VmstatItem.ZSWPWB,
            VmstatItem.PSWPIN,
            VmstatItem.WORKINGSET_REFAULT_ANON)) {
      long recorded = run.counter(item.kernelName());
      assertThat(report.vmstat().get(item))
          .as(item.kernelName())
          .isCloseTo(recorded, within(recorded / 5));
    }
    assertThat(report.virtualNanos())
        .isCloseTo(run.measuredNanos(), within(run.measuredNanos() / 5));
  }
}
