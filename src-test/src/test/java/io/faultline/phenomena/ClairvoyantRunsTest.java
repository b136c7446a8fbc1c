package io.faultline.phenomena;

import static io.faultline.actors.observe.VmstatItem.PGMAJFAULT;
import static io.faultline.actors.observe.VmstatItem.SWAP_RA;
import static io.faultline.actors.observe.VmstatItem.SWAP_RA_HIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clairvoyant readahead foresees each kind of workload. */
class ClairvoyantRunsTest {

  private static final String CLAIRVOYANT = "readahead.algorithm=clairvoyant";

  /** With statistics that are 2 s old, readahead in such a small cgroup can end in an OOM kill. */
  private static final String MACHINE =
      """
      kernel = "7.3"
      machine { cpus = 2, memory = 256MiB, stats-flush-period = 2ms }
      devices.d.model = nvme
      swap.s { device = d, size = 64MiB }
      """;

  /**
   * An unused page of zswap is read only between many used ones. These accesses are too sparse for
   * that, so a wrong prediction shows as an unused page.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "t { vma = v, pattern = random, accesses = 300 }",
        "t { vma = v, pattern = random, accesses = 100, copies = 3 }",
        "t { vma = v, pattern = random, accesses = 100, first-page = 500, repeat = 2, sleep = 1ms }",
        "t { vma = v, pattern = sequential, chunks = 20, chunk-pages = 4 }",
        "t { object = o, access = map, pattern = random, accesses = 300 }",
        "t.phases = [{ vma = v, pattern = random, accesses = 200 }, { object = o, pattern = random, accesses = 200 }]"
      })
  void everyPageThatIsReadAheadFromZswapIsUsed(String tasks) {
    String experiment =
        MACHINE
            + """
            zswap { enabled = true, shrinker-enabled = false }
            objects.o.pages = 2048
            processes.p.vmas.v { pages = 2048, populate = true }
            """
            + "processes.p.tasks."
            + tasks;
    for (String placement : new String[] {"readahead=vma", "readahead=cluster"}) {
      MachineReport report = Runs.text(experiment, placement, CLAIRVOYANT);
      assertThat(report.vmstat().get(SWAP_RA_HIT))
          .isPositive()
          .isEqualTo(report.vmstat().get(SWAP_RA));
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "processes.p { group = g, vmas.v.pages = 2048, tasks.t { vma = v, pattern = random, warm-up = 3000, accesses = 2000 } }",
        "builds.b { group = g, jobs = 2, units = 4, pages = 900, cpu = 5ms, bursts = 10, revisits = 600 }",
        "processes.p { group = g, trace = \"example:python\" }"
      })
  void underALimitItHasFewerMajorFaultsThanTheKernelAndRepeatsExactly(String workload) {
    String experiment = MACHINE + "groups.g.memory-max = 4MiB\n" + workload;
    MachineReport report = Runs.text(experiment, CLAIRVOYANT);
    assertThat(report.vmstat().get(PGMAJFAULT))
        .isLessThan(Runs.text(experiment).vmstat().get(PGMAJFAULT));
    MachineReport blind =
        Runs.text(experiment, "readahead.algorithm=fixed", "readahead.marking=new");
    assertThat(2 * unused(report)).isLessThan(unused(blind));
    assertThat(Runs.text(experiment, CLAIRVOYANT).virtualNanos()).isEqualTo(report.virtualNanos());
  }

  private static long unused(MachineReport report) {
    return report.vmstat().get(SWAP_RA) - report.vmstat().get(SWAP_RA_HIT);
  }

  @Test
  void aSwapoffReadsFullWindows() {
    MachineReport report = Runs.small("swapoff-2025", CLAIRVOYANT);
    long all = report.windows().values().stream().mapToLong(Long::longValue).sum();
    assertThat(report.windows().getOrDefault(8, 0L)).isGreaterThan(all * 9 / 10);
  }
}
