package io.faultline.phenomena;

import static io.faultline.phenomena.Runs.small;
import static io.faultline.phenomena.Runs.task;
import static io.faultline.phenomena.Runs.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Release;
import io.faultline.invariants.RandomExperiment;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What tells the kernel generations apart when one task, or a sequential and a random one, runs on
 * them: 4096 pages each, half of which fit in memory.
 */
class KernelGenerationsTest {

  private static final String SOLID_STATE = "devices.virtio0.rotational=false";

  private static MachineReport mixed(Release kernel, String... settings) {
    String[] all = java.util.Arrays.copyOf(settings, settings.length + 1);
    all[settings.length] = "kernel=\"" + kernel.release() + "\"";
    return small("mixed", all);
  }

  static List<Release> mainReleases() {
    return RandomExperiment.MAIN_RELEASES;
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("mainReleases")
  void everyGenerationRunsTheMixtureToItsEnd(Release kernel) {
    MachineReport report = mixed(kernel);

    assertThat(task(report, "seq").record().done()).isTrue();
    assertThat(task(report, "rnd").record().done()).isTrue();
    assertThat(report.vmstat().get(VmstatItem.PGMAJFAULT)).isPositive();
  }

  @Test
  void in3_6AWindowIsAlwaysEightPagesAndNothingIsMarked() {
    MachineReport report = mixed(Release.V3_6);

    assertThat(report.windows()).containsOnlyKeys(8);
    assertThat(report.vmstat().get(VmstatItem.SWAP_RA_HIT)).isZero();
  }

  @Test
  void in3_14ThereIsNoVmaReadaheadEvenWhereNothingRotates() {
    MachineReport report = mixed(Release.V3_14, SOLID_STATE);
    assertThat(report.experiment().readahead().vma()).isFalse();
    assertThat(report.windows().keySet()).contains(1, 4, 8);

    assertThat(mixed(Release.V4_14, SOLID_STATE).experiment().readahead().vma()).isTrue();
  }

  @Test
  void before5_8PagesReadAheadInVainCountAgainstNoLimit() {
    MachineReport before = mixed(Release.V5_6, "readahead.algorithm=fixed");
    MachineReport since = mixed(Release.V5_8, "readahead.algorithm=fixed");

    // memory is larger than all pages together, so what nobody pays for stays and is hit later
    assertThat(before.vmstat().get(VmstatItem.PGMAJFAULT))
        .isLessThan(since.vmstat().get(VmstatItem.PGMAJFAULT));
    assertThat(before.memory().swapCached()).isGreaterThan(since.memory().swapCached());
  }

  @Test
  void aWindowBeyondTheEndOfTheAreaReadsWhatThereIs() {
    // slots 1 to 4099 hold 4096 pages: the last block of eight, 4096 to 4103, is half on the area
    MachineReport report =
        small(
            "sequential",
            "kernel=\"4.14\"",
            "readahead.algorithm=fixed",
            "processes.p.vmas.v.pages=4096",
            "swap.a.size=16400KiB");

    assertThat(report.areas().get(0).pages()).isEqualTo(4_099);
    assertThat(task(report, "seq").record().done()).isTrue();
  }

  @Tag("integration")
  @Test
  void upTo5_8APageThatComesBackIsActiveAndLaterOneIsNot() {
    assertThat(mixed(Release.V5_8).memory().activeAnon()).isPositive();
    assertThat(mixed(Release.V5_6).memory().activeAnon()).isPositive();
    assertThat(mixed(Release.V3_6).memory().activeAnon()).isPositive();
    assertThat(mixed(Release.V6_1).memory().activeAnon())
        .isLessThan(mixed(Release.V5_8).memory().activeAnon());
  }

  @Test
  void refaultsAreCountedSince5_9() {
    assertThat(mixed(Release.V5_6).vmstat().get(VmstatItem.WORKINGSET_REFAULT_ANON)).isZero();
    assertThat(mixed(Release.V6_15).vmstat().get(VmstatItem.WORKINGSET_REFAULT_ANON)).isPositive();
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource(
      value = Release.class,
      names = {"V3_6", "V4_14", "V5_6", "V5_8", "V6_15"})
  void swapoffThatHasNoRoomFailsAndLosesNothing(Release kernel) {
    MachineReport report = mixed(kernel, "swapoff.s.area=a");

    // the invariants, which hold, say that nothing is lost
    assertThat(report.swapoffs().get(0).record().emptied()).isFalse();
    assertThat(task(report, "rnd").record().done()).isTrue();
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource(
      value = Release.class,
      names = {"V3_6", "V4_14", "V5_6", "V5_8", "V6_15"})
  void swapoffThatHasRoomEmptiesItsArea(Release kernel) {
    MachineReport report =
        mixed(kernel, "swapoff.s.area=a", "groups.t.unlimited-when-measuring=true");

    assertThat(report.swapoffs().get(0).record().emptied()).isTrue();
    assertThat(report.areas().get(0).used()).isZero();
  }

  /** A task stores to its pages twice, in an order that never lets it find them in memory. */
  private static MachineReport storesTwice(String kernel) {
    return text(
        """
        machine { memory = 64MiB, cpus = 1, lru = classic, page-cluster = 0 }
        groups.t.memory-max = 4MiB
        devices.d { model = null-blk, latency = 10us }
        swap.a { device = d, size = 1GiB }
        processes.p {
          group = t
          vmas.v.pages = 2048
          tasks.w { vma = v, pattern = sequential, write = true, accesses = 6144 }
        }
        """,
        "kernel=\"" + kernel + "\"");
  }

  @Test
  void aStoreThatSwapsItsPageInLeavesItsSlotOnlyFrom7_0To7_2() {
    long before = storesTwice("6.19").areas().get(0).used();
    assertThat(storesTwice("7.1").areas().get(0).used()).isEqualTo(2_048);
    // The pages that are not in memory, and those that the last scans have written ahead in a plug.
    assertThat(before).isBetween(1_024L, 1_280L);
    assertThat(storesTwice("7.3.8").areas().get(0).used()).isBetween(1_024L, 1_280L);
  }

  /** Two ptes refer to each slot. */
  private static MachineReport sharedOnZram(String kernel) {
    return text(
        """
        machine { memory = 64MiB, cpus = 1, lru = classic, vma-ra-enabled = false }
        groups.t.memory-max = 4MiB
        devices.d { model = zram, compress = 5us, decompress = 2us }
        swap.a { device = d, size = 1GiB }
        processes.p {
          group = t
          vmas.v { pages = 2048, populate = true }
          tasks.r { vma = v, pattern = sequential, accesses = 2048 }
        }
        processes.q { fork-of = p, tasks.r { vma = v, pattern = sequential, accesses = 2048 } }
        """,
        "kernel=\"" + kernel + "\"");
  }

  @Test
  void sharedPagesOnZramAreReadAheadUpTo6_19() {
    assertThat(sharedOnZram("6.19").vmstat().get(VmstatItem.SWAP_RA)).isPositive();
    assertThat(sharedOnZram("7.0").vmstat().get(VmstatItem.SWAP_RA)).isZero();
  }
}
