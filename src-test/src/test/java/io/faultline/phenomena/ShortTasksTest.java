package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.CpuCosts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Costs and waits that decide the time of a short task. */
class ShortTasksTest {

  private static final String MACHINE =
      """
    kernel = "6.12"
    machine { cpus = 1, memory = 256MiB, lru = classic }
    devices.d.model = sata-ssd
    swap.a { device = d, size = 32MiB }
    groups.g.memory-max = 16MiB
    processes.p.group = g
    push-out = false
    """;

  private static final String WRITER =
      MACHINE
          + """
    files.f { device = d, size = 8MiB }
    processes.p.tasks.t { file = f, pattern = sequential, write = true }
    """;

  private static final String TMPFS =
      MACHINE
          + """
    objects.o { group = g, pages = 64, populate = true }
    processes.p.tasks.t { object = o, pattern = sequential, passes = 2 }
    """;

  private static long nanos(MachineReport report) {
    return report.tasks().get(0).record().virtualNanos();
  }

  @ParameterizedTest
  @CsvSource({"6.8, 2s, true", "6.9, 2s, false", "6.9, 100us, true"})
  void aWriterIsThrottledOnlyWhenTheStatisticsShowItsDirtyPages(
      String kernel, String period, boolean throttled) {
    MachineReport report =
        Runs.text(WRITER, "kernel=" + kernel, "machine.stats-flush-period=" + period);
    assertThat(nanos(report) > 4_000_000).as("it has slept for a tick").isEqualTo(throttled);
  }

  @ParameterizedTest
  @CsvSource({"sequential, 2", "reverse, 128"})
  void eachPageIsCopiedAndConsecutivePagesShareACall(String pattern, int calls) {
    MachineReport report = Runs.text(TMPFS, "processes.p.tasks.t.pattern=" + pattern);
    CpuCosts costs = report.experiment().machine().cpu().costs();
    assertThat(nanos(report))
        .isEqualTo(
            128 * (costs.accessNanos() + costs.copyNanos()) + calls * costs.faultEntryNanos());
  }

  @ParameterizedTest
  @CsvSource({"true, 64", "false, 4"})
  void theFirstAccessToAMappedPageOfTmpfsFaults(boolean write, int faults) {
    MachineReport report =
        Runs.text(TMPFS, "processes.p.tasks.t.access=map", "processes.p.tasks.t.write=" + write);
    assertThat(report.vmstat().get(VmstatItem.PGFAULT)).isEqualTo(faults);
  }

  @ParameterizedTest
  @CsvSource({"5.2, 1, 0", "5.3, 1, 18000000", "6.12, 16, 1125000"})
  void theSwapoffOfAnEmptyAreaWaitsForRcu(String kernel, int scale, long nanos) {
    MachineReport report =
        Runs.text(
            TMPFS,
            "swapoff.s.area=a",
            "machine.cpus=2",
            "kernel=" + kernel,
            "machine.cpu.lock-scale=" + scale);
    assertThat(report.swapoffs().get(0).record().elapsedNanos()).isEqualTo(nanos);
    assertThat(report.virtualNanos()).isGreaterThanOrEqualTo(nanos);
  }

  @ParameterizedTest
  @CsvSource({
    "5.2, 0, 0",
    "6.1, 0, 11600",
    "6.12, 3, 8600",
    "6.19, 4, 11600",
    "7.0, 0, 3600",
    "7.3, 3, 600"
  })
  void onOneCpuTheWaitForRcuEndsAtATick(String kernel, int startMillis, long micros) {
    MachineReport report =
        Runs.text(
            TMPFS,
            "swapoff.s.area=a",
            "swapoff.s.start=" + startMillis + "ms",
            "machine.cpus=1",
            "kernel=" + kernel);
    assertThat(report.swapoffs().get(0).record().elapsedNanos()).isEqualTo(1000 * micros);
  }

  @Test
  void reclaimOfAnEmptyCgroupTakesAsLongAsOnLinux() {
    MachineReport report =
        Runs.text(
            TMPFS,
            "groups.empty={}",
            "memory-reclaim.r={ group = empty, amount = 1MiB, at = 1ms }",
            "processes.p.tasks.t.sleep=2ms");
    assertThat(report.reclaim().requests().get(0).totals().nanos())
        .isCloseTo(110_000L, withinPercentage(10));
  }
}
