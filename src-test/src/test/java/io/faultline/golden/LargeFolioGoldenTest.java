package io.faultline.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.actors.machine.Layout;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.machine.SlotOwners;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.FolioCounters;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.invariants.CheckedRun;
import io.faultline.protocol.SwapEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Large folios that come from zram. */
class LargeFolioGoldenTest {

  private static final String MACHINE =
      """
          kernel = "7.3"
          machine { memory = 16MiB, hugepages { 16kB = true, 64kB = true } }
          devices.z.model = zram
          swap.a { device = z, size = 8MiB }
          processes.p { vmas.v.pages = 512, tasks.t { vma = v, pattern = sequential } }
          """;

  /** A fault on page 261, where pages 256 to 271 lie in order and the thirteenth is cached. */
  private static MachineReport fault(String kernel, int firstSlot) {
    long[] entries = new long[512];
    for (int i = 0; i < 16; i++) {
      entries[256 + i] = SwapEntry.of(0, firstSlot + i);
    }
    Experiment experiment =
        ExperimentReader.text("folio", MACHINE)
            .set("kernel=" + kernel)
            .set("processes.p.tasks.t.first-page=261")
            .set("processes.p.tasks.t.accesses=3")
            .read();
    return new Machine(experiment)
        .startingFrom(new Layout(List.of(entries), new long[] {entries[268]}))
        .checkingAlways()
        .mappingSlots()
        .run();
  }

  @Test
  void aCachedSlotHasTheNextSmallerSizeRead() {
    MachineReport report = fault("7.3", 1024);
    List<SlotOwners.Extent> left = report.slotOwners().get(1).areas().get(0).extents();
    FolioCounters.Size tried = report.folios().get(1);
    assertThat(
            "slots %d-%d are read as one folio, swpin_fallback +%d for %d pages, pswpin +%d, pgmajfault +%d"
                .formatted(
                    left.get(0).firstSlot() + left.get(0).slots(),
                    left.get(1).firstSlot() - 1,
                    tried.swpinFallback(),
                    tried.pages(),
                    report.vmstat().get(VmstatItem.PSWPIN),
                    report.vmstat().get(VmstatItem.PGMAJFAULT)))
        .isEqualTo(GoldenRow.expected("G-14", "zram", "7.3"));
    assertThat(report.vmstat().get(VmstatItem.PGFAULT)).as("the next two are mapped").isOne();
  }

  @Test
  void earlierKernelsCountNoFallbackOrReadSinglePages() {
    assertThat(fault("7.1", 1024).folios())
        .extracting(
            FolioCounters.Size::pages, FolioCounters.Size::swpin, FolioCounters.Size::swpinFallback)
        .containsExactly(tuple(4, 1L, 0L));
    assertThat(fault("6.8", 1024).folios()).isEmpty();
  }

  @Test
  void slotsThatAreNotAlignedAsTheirAddressesComeSingly() {
    assertThat(fault("7.3", 1025).vmstat().get(VmstatItem.PGMAJFAULT)).isEqualTo(3);
  }

  @Test
  void threadsUnderALimitShareTheirFolios() {
    MachineReport report =
        CheckedRun.of(
            MACHINE,
            "kernel=6.15",
            "groups.g.memory-max=1MiB",
            "processes.p.group=g",
            "interleaving=shuffled",
            "processes.p.tasks.u={ vma = v, pattern = random, write = true }");
    assertThat(report.folios()).anyMatch(size -> size.pages() == 16 && size.swpin() > 0);
  }
}
