package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.KernelRule;
import io.faultline.config.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each release has its own combination of rules, which must keep the invariants. */
@Tag("integration")
class EveryReleaseTest {

  private static final String TINY =
      """
      machine { cpus = 2, memory = 16MiB }
      groups.g.memory-max = 1MiB
      devices { z.model = zram, ssd.model = sata-ssd, disk.model = hard-disk }
      swap.a { device = z, size = 512KiB, priority = 1 }
      swap.b { device = ssd, size = 4MiB, priority = 1 }
      swap.c { device = disk, size = 4MiB, priority = 1 }
      zswap { enabled = true, max-pool-percent = 1 }
      processes.p {
        group = g
        vmas.v.pages = 400
        tasks.t { vma = v, pattern = random, write = true, accesses = 500 }
      }
      """;

  @ParameterizedTest
  @EnumSource(Release.class)
  void aReleaseSwapsUnderItsOwnRules(Release kernel) {
    String lru = KernelRule.MULTI_GENERATION_LRU.in(kernel) ? "mglru" : "classic";
    MachineReport report =
        new Machine(CheckedRun.read(TINY, "kernel=" + kernel, "machine.lru=" + lru)).run();

    CheckedRun.verify(report);
    assertThat(report.experiment().kernel()).isEqualTo(kernel);
    assertThat(report.killed()).isEmpty();
    assertThat(report.vmstat().get(VmstatItem.PSWPIN)).isPositive();
  }
}
