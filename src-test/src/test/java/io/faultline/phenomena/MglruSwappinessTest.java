package io.faultline.phenomena;

import static io.faultline.actors.observe.VmstatItem.PGSTEAL_ANON;
import static io.faultline.actors.observe.VmstatItem.PGSTEAL_FILE;
import static io.faultline.phenomena.Runs.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import org.junit.jupiter.api.Test;

/** The pending patch that makes MGLRU follow swappiness. */
class MglruSwappinessTest {

  private static final String PATCH = "patches.mglru-swappiness=true";

  /** A file and a heap of one size, read equally often, in 3/4 of the memory that they need. */
  private static final String BOTH_TYPES =
      """
      kernel = "7.3"
      machine { cpus = 1, memory = 64MiB, lru = mglru, swappiness = 200 }
      groups.g.memory-max = 12MiB
      devices { z.model = zram, d.model = nvme }
      swap.a { device = z, size = 32MiB }
      files.f { device = d, size = 8MiB }
      processes.p {
        group = g
        vmas.v.pages = 2048
        tasks.t.repeat = 50
        tasks.t.phases = [
          { vma = v, pattern = random, write = true, accesses = 200 }
          { file = f, pattern = random, accesses = 200 }
        ]
      }
      push-out = false
      """;

  private static double shareOfFiles(String... settings) {
    MachineReport report = text(BOTH_TYPES, settings);
    double file = report.vmstat().get(PGSTEAL_FILE);
    return file / (file + report.vmstat().get(PGSTEAL_ANON));
  }

  @Test
  void atSwappiness200MglruEvictsFilePagesUnlessItIsPatched() {
    assertThat(shareOfFiles()).isGreaterThan(0.25);
    assertThat(shareOfFiles(PATCH)).isLessThan(0.05);
  }

  @Test
  void atSwappiness1ThePatchEvictsAlmostOnlyFilePages() {
    assertThat(shareOfFiles(PATCH, "machine.swappiness=1")).isGreaterThan(0.95);
  }

  @Test
  void thePatchLeavesTheClassicLruAlone() {
    assertThat(text(BOTH_TYPES, "machine.lru=classic", PATCH).virtualNanos())
        .isEqualTo(text(BOTH_TYPES, "machine.lru=classic").virtualNanos());
  }
}
