package io.faultline.phenomena;

import static io.faultline.actors.swap.FolioStat.ANON_FAULT_ALLOC;
import static io.faultline.actors.swap.FolioStat.ANON_FAULT_FALLBACK;
import static io.faultline.actors.swap.FolioStat.ANON_FAULT_FALLBACK_CHARGE;
import static io.faultline.actors.swap.FolioStat.NR_ANON;
import static io.faultline.actors.swap.FolioStat.NR_ANON_PARTIALLY_MAPPED;
import static io.faultline.actors.swap.FolioStat.SPLIT;
import static io.faultline.actors.swap.FolioStat.SPLIT_DEFERRED;
import static io.faultline.actors.swap.FolioStat.SWPIN;
import static io.faultline.actors.swap.FolioStat.SWPOUT;
import static io.faultline.actors.swap.FolioStat.SWPOUT_FALLBACK;
import static io.faultline.actors.swap.FolioStat.ZSWPOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.FolioStat;
import io.faultline.actors.vma.UnusedPages;
import io.faultline.invariants.CheckedRun;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The life of a large folio: its fault, its eviction, its split and its return. */
class LargeFoliosTest {

  private static final String MACHINE =
      """
      kernel = "6.12"
      init = none
      push-out = false
      machine { memory = 32MiB, hugepages.64kB = always }
      devices.d.model = zram
      swap.a { device = d, size = 16MiB }
      groups.g {}
      processes.p { group = g, vmas.v.pages = 64 }
      """;

  private static final String WRITE = "{ vma = v, pattern = sequential, write = true }";
  private static final String READ = "{ vma = v, pattern = sequential }";
  private static final String PAGE_OUT =
      "{ vma = v, pattern = sequential, write = true, give-back = pageout }";
  private static final String DISCARD_HALF =
      "{ vma = v, pattern = sequential, pages = 8, give-back = dontneed }";
  private static final String ONE_IN_16 = "vma = v, pattern = strided, stride = 16, accesses = 4";

  private static MachineReport run(String phases, String... settings) {
    return CheckedRun.of(
        MACHINE,
        Stream.concat(Stream.of("processes.p.tasks.t.phases=[" + phases + "]"), Stream.of(settings))
            .toArray(String[]::new));
  }

  private static long count(MachineReport report, FolioStat stat) {
    return report.folios().stream().mapToLong(size -> size.get(stat)).sum();
  }

  private static long count(MachineReport report, VmstatItem item) {
    return report.vmstat().get(item);
  }

  @Test
  void oneStoreMapsAWholeFolioAndOneLoadASinglePage() {
    MachineReport report = run(WRITE);
    assertThat(count(report, VmstatItem.PGFAULT)).isEqualTo(4);
    assertThat(count(report, ANON_FAULT_ALLOC)).isEqualTo(4);
    assertThat(count(report, NR_ANON)).isEqualTo(4);
    assertThat(report.memory().inactiveAnon() + report.memory().activeAnon()).isEqualTo(64);
    assertThat(run(READ).folios()).isEmpty();
  }

  @Test
  void theLargestSizeThatFitsIntoTheVmaIsTaken() {
    MachineReport report =
        run(WRITE, "processes.p.vmas.v.pages=533", "machine.hugepages={2048kB=always,16kB=always}");
    assertThat(report.folios())
        .extracting(size -> size.pages() * size.get(NR_ANON))
        .containsExactly(4L, 16L, 512L);
    assertThat(count(report, VmstatItem.PGFAULT)).isEqualTo(4);
  }

  @Test
  void madviseDecidesWhichVmaGetsFolios() {
    assertThat(run(WRITE, "machine.hugepages.64kB=madvise").folios()).isEmpty();
    assertThat(run(WRITE, "processes.p.vmas.v.madvise=nohugepage").folios()).isEmpty();
    assertThat(
            count(
                run(WRITE, "machine.hugepages.64kB=madvise", "processes.p.vmas.v.madvise=hugepage"),
                NR_ANON))
        .isEqualTo(4);
  }

  @Test
  void withoutAFreeBlockEachRangeFallsBackOnce() {
    MachineReport report = run(WRITE, "machine.hugepages.free-block=0");
    assertThat(count(report, ANON_FAULT_FALLBACK)).isEqualTo(4);
    assertThat(count(report, ANON_FAULT_FALLBACK_CHARGE)).isZero();
    assertThat(count(report, VmstatItem.PGFAULT)).isEqualTo(64);
  }

  @Test
  void onlyAnAdvisedVmaReclaimsForAFolio() {
    String[] tight = {
      "processes.p.vmas.v.pages=1024", "groups.g.memory-max=1MiB", "processes.p.vmas.v.madvise=none"
    };
    assertThat(count(run(WRITE, tight), ANON_FAULT_FALLBACK_CHARGE)).isPositive();
    tight[2] = "processes.p.vmas.v.madvise=hugepage";
    assertThat(count(run(WRITE, tight), ANON_FAULT_ALLOC)).isEqualTo(64);
  }

  @Test
  void aFolioGoesToZramAndComesBackWhole() {
    MachineReport report = run(PAGE_OUT + "," + READ);
    assertThat(count(report, SWPOUT)).isEqualTo(4);
    assertThat(count(report, SWPIN)).isEqualTo(4);
    assertThat(count(report, VmstatItem.PSWPOUT)).isEqualTo(64);
    assertThat(count(report, VmstatItem.PGMAJFAULT)).isEqualTo(4);
    assertThat(report.areas().get(0).used()).isZero();
  }

  @Test
  void beforeLinux610ItIsSplitFirst() {
    MachineReport report = run(PAGE_OUT, "kernel=6.8");
    assertThat(count(report, SPLIT)).isEqualTo(4);
    assertThat(count(report, SWPOUT) + count(report, SWPOUT_FALLBACK)).isZero();
    assertThat(count(report, VmstatItem.PSWPOUT)).isEqualTo(64);
  }

  @Test
  void aFolioThatExceedsTheSwapLimitIsSplit() {
    MachineReport report = run(PAGE_OUT, "groups.g.swap-max=160KiB");
    assertThat(count(report, SWPOUT)).isEqualTo(2);
    assertThat(count(report, SWPOUT_FALLBACK)).isEqualTo(2);
    assertThat(count(report, VmstatItem.PSWPOUT)).isEqualTo(40);
  }

  @Test
  void zswapRefusesFoliosIn612AndStoresThemLater() {
    MachineReport refused = run(PAGE_OUT, "zswap.enabled=true", "devices.d.model=nvme");
    assertThat(count(refused, SWPOUT)).isEqualTo(4);
    assertThat(count(refused, VmstatItem.ZSWPOUT)).isZero();
    MachineReport stored =
        run(PAGE_OUT + "," + READ, "zswap.enabled=true", "devices.d.model=nvme", "kernel=7.3");
    assertThat(count(stored, ZSWPOUT)).isEqualTo(4);
    assertThat(count(stored, SWPOUT) + count(stored, SWPIN)).isZero();
    assertThat(count(stored, VmstatItem.ZSWPIN)).isEqualTo(64);
  }

  @Test
  void oneFaultMapsAFolioThatIsStillInTheSwapCache() {
    MachineReport report = run(PAGE_OUT + "," + READ, "devices.d.model=nvme");
    assertThat(count(report, VmstatItem.PGFAULT)).isEqualTo(8);
    assertThat(count(report, VmstatItem.PSWPIN) + count(report, VmstatItem.SWAP_RA_HIT)).isZero();
  }

  @Test
  void aPartlyUnmappedFolioKeepsItsMemoryUntilItIsSplit() {
    MachineReport kept = run(WRITE + "," + DISCARD_HALF);
    assertThat(count(kept, SPLIT_DEFERRED)).isOne();
    assertThat(count(kept, NR_ANON_PARTIALLY_MAPPED)).isOne();
    assertThat(kept.memory().inactiveAnon() + kept.memory().activeAnon()).isEqualTo(64);
    MachineReport evicted =
        run(
            WRITE
                + ","
                + DISCARD_HALF
                + ", { vma = v, pattern = sequential, first-page = 8, give-back = pageout }");
    assertThat(count(evicted, SPLIT)).isOne();
    assertThat(count(evicted, VmstatItem.PSWPOUT)).isEqualTo(56);
  }

  @Test
  void pagesThatNobodyUsesAreZeroedWrittenAndRead() {
    MachineReport report =
        run("{" + ONE_IN_16 + ", write = true, give-back = pageout }, {" + ONE_IN_16 + "}");
    assertThat(report.unused()).isEqualTo(new UnusedPages(60, 60, 60, 60));
  }

  @Test
  void aSplitFreesThePagesOfZerosSince612() {
    String sparse = "{" + ONE_IN_16 + ", write = true, give-back = pageout }";
    assertThat(count(run(sparse, "devices.d.model=hard-disk"), VmstatItem.PSWPOUT)).isEqualTo(4);
    assertThat(count(run(sparse, "kernel=6.8"), VmstatItem.PSWPOUT)).isEqualTo(64);
  }
}
