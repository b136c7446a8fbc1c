package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.ZramPool;
import io.faultline.actors.workload.OomKiller;
import io.faultline.config.CpuCosts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small experiments made from public questions and reports; each file says which. */
@Tag("integration")
class PublicQuestionsTest {

  private static MachineReport run(String name, String... settings) {
    return Runs.full("src/test/resources/cases/" + name + ".conf", settings);
  }

  @Test
  void withSwappiness0NothingIsSwappedWhileTheNodeHasFilePages() {
    assertThat(run("swappiness0").vmstat().get(VmstatItem.PSWPOUT)).isLessThan(100);
  }

  @Test
  void pagesThatCompressToAQuarterTakeAQuarterOnZram() {
    MachineReport report =
        run(
            "zram-memory",
            "devices.z.compressor=zstd",
            "machine.compression-ratio=4",
            "processes.p.vmas.m.pages=60000");
    ZramPool.MmStat stat = report.zram().get(0);
    assertThat(stat.origSize()).isEqualTo(4096 * report.vmstat().get(VmstatItem.PSWPOUT));
    assertThat(stat.memUsedTotal()).isBetween(stat.comprSize(), stat.comprSize() * 21 / 20);
    assertThat((double) stat.origSize() / stat.memUsedTotal()).isBetween(3.6, 4.4);
  }

  @Test
  void pagesThatHardlyShrinkAreStoredAsTheyAre() {
    String[] nearly = {"machine.compression-ratio=1.7", "processes.p.vmas.m.pages=34000"};
    ZramPool.MmStat stat = run("zram-memory", nearly).zram().get(0);
    // of 2372 to 3558 bytes, those from 3257 on have a page of their own in 6.1: 25 %
    assertThat(4096.0 * stat.hugePages() / stat.origSize()).isBetween(0.23, 0.27);
    assertThat(stat.memUsedTotal()).isBetween(stat.comprSize(), stat.comprSize() * 11 / 10);
  }

  @Test
  void whatNothingCompressesDoesNotFitOntoZram() {
    assertThat(run("impossible-zram").killed().get(0).why()).contains("zram used");
  }

  @Test
  void zramStaysBelowItsLimit() {
    MachineReport report = run("zram-memory", "devices.z.mem-limit=4MiB");
    // the peak counts the block of a page that is then refused, as zram_can_store_page does
    assertThat(report.zram().get(0).memUsedMax()).isBetween(4L << 20, (4L << 20) + 4 * 4096);
    assertThat(report.killed()).hasSize(1);
  }

  @Test
  void bypassingTheSwapCacheSavesItsMeasuredCost() {
    // A bypass frees every slot, while the swap cache keeps those of a half-empty area.
    String sameSlots = "machine.cpu.costs={ free-slot = 0ns, return-slot = 0ns }";
    MachineReport bypassed = run("zram-bypass", sameSlots);
    long saved =
        run("zram-bypass", sameSlots, "kernel=4.14").virtualNanos() - bypassed.virtualNanos();

    CpuCosts costs = bypassed.experiment().machine().cpu().costs();
    assertThat(Math.round((double) saved / bypassed.vmstat().get(VmstatItem.PSWPIN)))
        .isEqualTo(costs.swapCacheNanos() + costs.missNanos());
  }

  @Test
  void aGroupThatMayNotSwapIsKilledAndOthersGoOn() {
    MachineReport report =
        run(
            "swap-max",
            "processes.other={ vmas.v.pages = 100, tasks.o { vma = v, pattern = random, think = 10ms } }");
    assertThat(report.killed()).extracting(OomKiller.Victim::process).containsExactly("tail");
    assertThat(Runs.task(report, "o").record().accesses()).isEqualTo(100);
    assertThat(run("swap-max", "groups.c.swap-max=64MiB").killed()).isEmpty();
    assertThat(run("swap-max", "swap.s.enabled=false").killed().get(0).why()).endsWith("no swap");
  }

  @Test
  void aboveMemoryHighAGroupSwapsOrSleeps() {
    String small = "processes.tail.vmas.m.pages=3000";
    String high = "groups.c.memory-high=8MiB";
    assertThat(run("swap-max", small, high).virtualNanos()).isGreaterThan(10_000_000_000L);
    assertThat(
            run("swap-max", small, high, "groups.c.swap-max=max")
                .memory()
                .groups()
                .get(0)
                .currentPages())
        .isLessThan(2048 + 128);
  }

  /** Zone Normal of that node has low 13 130 and high 15 756; it is five eighths of the memory. */
  @Test
  void aNodeOf8GiBKeepsKhugepagedsMinimumFree() {
    MachineReport.MemoryLevels memory = run("k8s-watermarks").memory();
    assertThat(memory.watermarks().low() * 5 / 8).isCloseTo(13_130, withinPercentage(1));
    assertThat(memory.watermarks().high() * 5 / 8).isCloseTo(15_756, withinPercentage(1));
    assertThat(run("k8s-spike", "vm.watermark_scale_factor=2000").killed()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "mglru"})
  void aLargeCopyLeavesABusyDesktopInMemory(String lru) {
    Vmstat counted = run("copy", "machine.lru=" + lru).vmstat();
    assertThat(counted.get(VmstatItem.PSWPOUT))
        .isLessThan(counted.get(VmstatItem.PGSTEAL_FILE) / 20);
  }
}
