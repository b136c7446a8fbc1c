package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.cpu.PressureReport.Scope;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.ExperimentReader;
import io.faultline.protocol.Stall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which waits of a whole machine count as memory pressure. */
class PressureRulesTest {

  private static final String THRASHING =
      """
      kernel = "6.12"
      machine { cpus = 1, memory = 64MiB, lru = mglru }
      groups.g.memory-max = 8MiB
      devices.d.model = nvme
      swap.a { device = d, size = 32MiB }
      processes.p { group = g, vmas.v.pages = 2560 }
      processes.p.tasks.t { vma = v, pattern = random, accesses = 20000 }
      push-out = false
      """;

  private static final String ABOVE_HIGH =
      """
      kernel = "6.12"
      machine { cpus = 2, memory = 256MiB }
      groups.unit { memory-high = 40MiB, memory-max = 64MiB }
      processes.service { group = unit, vmas.heap.pages = 11264 }
      processes.service.tasks.grow { vma = heap, pattern = sequential, write = true }
      init = none
      push-out = false
      """;

  private static final String ONE_FILE_FAULT =
      """
      kernel = "6.17"
      machine { cpus = 1, memory = 256MiB }
      devices.d.model = hard-disk
      files.f { device = d, size = 8MiB }
      groups.unit.memory-high = 6MiB
      processes.service.group = unit
      processes.service.tasks.t { file = f, access = map, pattern = sequential, accesses = 1 }
      push-out = false
      """;

  private static MachineReport run(String experiment, String... changes) {
    String text = experiment + String.join("\n", changes);
    return new Machine(ExperimentReader.text("pressure", text).read()).run();
  }

  private static long refaults(MachineReport report) {
    return report.pressure().machine().causes().of(Stall.SWAP_REFAULT);
  }

  @Test
  void theSleepForMemoryHighIsAStall() {
    MachineReport report = run(ABOVE_HIGH);

    Scope unit = report.pressure().scopes().get(1);
    // Batch n above the limit sleeps for 64 s * (n / 160)^2, from n = 3 to 16.
    assertThat(report.virtualNanos()).isCloseTo(3_727_500_000L, withinPercentage(1));
    assertThat(unit.full().totalNanos())
        .isBetween(report.virtualNanos() * 9 / 10, report.virtualNanos());
    assertThat(unit.causes().of(Stall.MEMORY_HIGH)).isEqualTo(unit.some().totalNanos());
  }

  @Test
  void theFirstSleepComesWithTheFirstBatchAboveMemoryHigh() {
    MachineReport report =
        run(
            ABOVE_HIGH,
            "groups.unit.memory-high = 200KiB",
            "processes.service.vmas.heap.pages=100");

    assertThat(report.pressure().machine().some().totalNanos()).isPositive();
  }

  @Test
  void aKillEndsTheSleepForMemoryHigh() {
    MachineReport report =
        run(
            ABOVE_HIGH,
            "groups { parent.memory-max = 16MiB, other.parent = parent }",
            "groups.unit { parent = parent, memory-high = 1MiB }",
            "processes.service.oom-score-adj = 1000",
            "processes.hog { group = other, vmas.v.pages = 3900 }",
            "processes.hog.tasks.t { vma = v, pattern = sequential, write = true, start = 10ms }");

    assertThat(report.killed()).singleElement().extracting("process").isEqualTo("service");
    assertThat(report.virtualNanos()).isLessThan(100_000_000);
  }

  @Test
  void aWindowAboveMemoryHighSleepsAfterEverySecondBatch() {
    MachineReport report = run(ONE_FILE_FAULT);

    // The window exceeds the limit by 512 pages. Only the first of four sleeps is far below the cap
    // of 2 s.
    long slept = report.pressure().machine().causes().of(Stall.MEMORY_HIGH);
    assertThat(slept).isBetween(6_000_000_000L, 7_000_000_000L);
    assertThat(report.virtualNanos()).isCloseTo(slept, withinPercentage(2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rules.high-throttles-in-charge = false",
        "rules.large-rotational-readahead = false",
        "groups.unit.memory-high = 9MiB"
      })
  void theSleepInAWindowNeedsBothRulesAndASmallCgroup(String change) {
    assertThat(run(ONE_FILE_FAULT, change).virtualNanos()).isLessThan(100_000_000);
  }

  @Test
  void aTaskThatSleepsInAWindowGivesUpItsCpuAndCanBeKilled() {
    MachineReport report =
        run(
            ONE_FILE_FAULT,
            "groups { parent.memory-max = 16MiB, other.parent = parent, unit.parent = parent }",
            "processes.service { oom-score-adj = 1000, vmas.v { pages = 500, populate = true } }",
            "processes.hog { group = other, vmas.v { pages = 5000, populate = false } }",
            "processes.hog.tasks.t { vma = v, pattern = sequential, write = true, start = 10ms }");

    assertThat(report.killed()).first().extracting("process").isEqualTo("service");
    assertThat(report.virtualNanos()).isLessThan(200_000_000);
  }

  @Test
  void aFirstPassOverColdSwapIsNoPressure() {
    MachineReport report =
        run(THRASHING, "machine.lru = classic", "groups.g.memory-max = 32MiB", "push-out = true");

    assertThat(report.vmstat().get(VmstatItem.PGMAJFAULT)).isGreaterThan(1000);
    assertThat(report.pressure().machine().some().totalNanos()).isZero();
  }

  @Test
  void theSameThrashingShowsFarMorePressureUnderMglruThanUnderTheClassicLru() {
    long classic = run(THRASHING, "machine.lru = classic").pressure().machine().some().totalNanos();
    long mglru = run(THRASHING).pressure().machine().some().totalNanos();

    assertThat(mglru).isGreaterThan(3 * classic);
  }

  @Test
  void readsFromZramStopCountingInLinux73WhileThoseFromZswapStillCount() {
    String zram = "devices.d.model = zram";
    String later = "kernel = \"7.3\"";
    MachineReport after = run(THRASHING, zram, later);

    assertThat(refaults(run(THRASHING, zram, "kernel = \"7.2\""))).isPositive();
    assertThat(after.vmstat().get(VmstatItem.WORKINGSET_RESTORE_ANON)).isPositive();
    assertThat(refaults(after)).isZero();
    assertThat(refaults(run(THRASHING, "zswap.compressor = lz4", later))).isPositive();
  }

  @Test
  void kswapdStallsTheMachineButNoCgroup() {
    MachineReport report = run(THRASHING, "machine.memory = 8MiB", "groups.g.memory-max = max");

    assertThat(report.pressure().machine().causes().of(Stall.KSWAPD)).isPositive();
    assertThat(report.pressure().scopes().get(1).causes().of(Stall.KSWAPD)).isZero();
  }
}
