package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.config.ExperimentReader;
import io.faultline.study.report.HeuristicUse.Reason;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the headline of a run says about its heuristic and its swap traffic. */
class HeuristicUseTest {

  private static final String MACHINE =
      """
      kernel = "6.12"
      readahead.algorithm = leap
      machine.memory = 16MiB
      devices.d.model = nvme
      swap.s { device = d, size = 8MiB }
      """;
  private static final String PRIVATE =
      "processes.a { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }";
  private static final String SHARED =
      "objects.o.pages = 64, processes.b.tasks.t { object = o, access = map, pattern = sequential }";
  private static final String SWAPOFF =
      "processes.a { vmas.v { pages = 64, populate = true } }, swapoff.x.area = s";

  private static Summary run(String settings) {
    String text =
        MACHINE
            + settings
                .replace("PRIVATE", PRIVATE)
                .replace("SHARED", SHARED)
                .replace("SWAPOFF", SWAPOFF);
    return Summary.of(new Machine(ExperimentReader.text("use", text).read()).run(), 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SHARED, readahead.reach = kernel | false | TMPFS | readahead.reach = stated",
        "SHARED, PRIVATE, readahead.reach = kernel | true | TMPFS | readahead.reach = stated",
        "PRIVATE, devices.d.model = zram, readahead.reach = kernel | false | SYNCHRONOUS_DEVICE | devices.d.model = nvme",
        "PRIVATE, devices.d.model = ramdisk, readahead.reach = kernel | false | SYNCHRONOUS_DEVICE | devices.d.model = nvme",
        "PRIVATE, zswap.enabled = true, patches.zswap-readahead-bypass = true | false | ZSWAP_BYPASS | patches.zswap-readahead-bypass = false",
        "PRIVATE, machine.page-cluster = 0 | false | PAGE_CLUSTER | machine.page-cluster = 1",
        "PRIVATE, push-out = false | false | NO_MISSES | push-out = true",
        "SWAPOFF, swapoff.x.order = slots | false | SWAPOFF_BY_SLOTS | swapoff.x.order = page-tables",
        "SWAPOFF, swapoff.x.variant = fixed | false | SWAPOFF_FIXED | swapoff.x.variant = kernel"
      })
  void eachReasonIsNamedAndItsSettingRemovesIt(
      String settings, boolean some, Reason reason, String cure) {
    Summary summary = run(settings);
    HeuristicUse expected = new HeuristicUse(some, List.of(reason));
    assertThat(summary.heuristic()).isEqualTo(expected);
    assertThat(Headline.sentences(summary)).contains(expected.note("The heuristic leap"));
    assertThat(HeuristicUse.stored(expected.cells())).isEqualTo(expected);
    assertThat(run(settings + ", " + cure).heuristic()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SHARED",
        "SHARED, PRIVATE",
        "SHARED, readahead.scope = task",
        "SHARED, readahead.algorithm = kernel",
        "PRIVATE, readahead.algorithm = kernel, devices.d.model = zram",
        "SWAPOFF, devices.d.model = zram"
      })
  void theKernelsHeuristicAndOneThatChoseEveryWindowNeedNoNote(String settings) {
    assertThat(run(settings).heuristic()).isNull();
  }

  @Test
  void theMissCounterOfAnAnonVmaCannotServeTmpfs() {
    assertThat(run("SHARED, PRIVATE, readahead.algorithm = li-2012").heuristic())
        .isEqualTo(new HeuristicUse(true, List.of(Reason.NO_ANON_VMA)));
  }

  @Test
  void lessMemoryIsNotAdvisedIfAKillPreventedTheMisses() {
    Summary summary = run("PRIVATE, processes.a.vmas.v.pages = 16384, push-out = false");

    assertThat(Headline.of(summary).sentence()).contains("killed");
    assertThat(summary.heuristic()).isNull();
  }

  @Test
  void aSeedWithoutMissesIsNoReasonIfAnotherSeedHasThem() {
    HeuristicUse idle = new HeuristicUse(false, List.of(Reason.NO_MISSES));
    assertThat(HeuristicUse.among(Arrays.asList(idle, null))).isNull();
    assertThat(HeuristicUse.among(List.of(idle, idle))).isEqualTo(idle);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "processes.a.vmas.v.zero-filled = 1 | swapped in 256 KiB",
        "kernel = \"5.10\", zswap.enabled = true, processes.a.tasks.t.think = 1ms | swapped in 256 KiB"
      })
  void swapTrafficThatReachesNoDeviceIsStillSwapping(String settings, String expected) {
    assertThat(Headline.of(run("PRIVATE, " + settings)).sentence())
        .contains(expected)
        .doesNotContain("did not swap");
  }

  @Test
  void faultsOnAMappedFileAreNotCalledSwapCacheHits() {
    Summary summary =
        run(
            "files.f { device = d, size = 1MiB }, processes.a.tasks.t { file = f, access = map, pattern = random }");

    assertThat(Headline.of(summary).sentence()).contains("read from files, but not from swap");
  }
}
