package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Invariant;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reclaim when the whole machine is short of memory, against what Linux was recorded doing. */
class GlobalReclaimTest {

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"6.1", "6.12"})
  void underMglruAFileCopyDoesNotSwapOutAnIdleCgroup(String kernel) {
    MachineReport report = Runs.full("desktop-and-copy", "kernel=\"" + kernel + "\"");

    assertThat(report.vmstat().get(VmstatItem.PSWPOUT)).isZero();
  }

  /** Linux 6.12 scans 61 925 anonymous pages here, and writes 20 132. */
  @Test
  void reclaimDoesNotKeepScanningWhileASlowDriveWrites() {
    MachineReport report = Runs.full("kubernetes-node");

    assertThat(report.vmstat().get(VmstatItem.PGSCAN_ANON)).isBetween(50_000L, 75_000L);
    assertThat(report.vmstat().get(VmstatItem.PSWPOUT)).isBetween(16_000L, 24_000L);
  }

  /**
   * In recordings of Linux 6.12, an average of 3689 of the 4457 refaults are recent here, because
   * the setup phase has not used up the oldest generation.
   */
  @Test
  void underMglruWritesAtTheMinWatermarkWaitForBiosSoRefaultsStayRecent() {
    MachineReport report =
        Runs.text(
            """
            kernel = "6.12"
            machine { cpus = 1, memory = 40MiB, lru = mglru, swappiness = 60, page-cluster = 0 }
            devices.d.model = sd-card
            swap.a { device = d, size = 80MiB }
            push-out = false
            processes.p.vmas.v { pages = 13908, populate = true }
            processes.p.tasks.t { vma = v, pattern = random, accesses = 15390, think = 80us, burst = 16 }
            """);

    assertThat(report.invariants()).allMatch(Invariant::holds);
    assertThat(report.vmstat().get(VmstatItem.WORKINGSET_RESTORE_ANON)).isBetween(2_800L, 4_500L);
  }

  @Test
  void fullSwapEndsInAKillWithoutScanningMemoryOverAndOver() {
    MachineReport report =
        Runs.text(
            """
            kernel = "6.12"
            machine { cpus = 1, memory = 16MiB }
            devices.d.model = sata-ssd
            swap.a { device = d, size = 4MiB }
            processes.p { vmas.v.pages = 8192, tasks.t { vma = v, pattern = sequential, write = true } }
            init = none
            push-out = false
            """);

    assertThat(report.killed()).hasSize(1);
    assertThat(report.vmstat().get(VmstatItem.PGSCAN_ANON)).isLessThan(8L * 4096);
  }

  /** The inactive list runs empty here while the statistics still show it as long enough. */
  @Tag("integration")
  @Test
  void laggingStatisticsDoNotGetAProcessKilled() {
    MachineReport report =
        Runs.full(
            "database-and-batch",
            "seed=2",
            "zswap={ compressor = lz4, compress = 12400ns, decompress = 4600ns }",
            "machine.cpu.costs={ access = 40ns, fault-entry = 1200ns, allocate = 4us, swap-cache = 3500ns, map = 600ns, copy = 400ns, reclaim-scan = 280ns, reclaim-page = 600ns, pageout = 2200ns }");

    assertThat(report.killed()).isEmpty();
  }
}
