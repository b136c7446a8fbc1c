package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Experiment;
import io.faultline.invariants.CheckedRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The setup phase leaves all pages on swap. */
class PushOutTest {

  private static final String SLOW_DRIVE =
      """
      kernel = "7.3"
      machine { cpus = 2, memory = 256MiB, lru = mglru }
      devices.d.model = sata-ssd
      swap.s { device = d, size = 256MiB }
      groups.g {}
      processes.p {
        group = g
        vmas.v { pages = 24576, populate = true }
        tasks.t { vma = v, pattern = random, accesses = 2000 }
      }
      """;

  /** Debian's Linux 7.3.8 took 1923 major faults in a recording of this experiment. */
  @Test
  void mglruOnASlowDriveTakesTheMajorFaultsOfTheKernel() {
    assertThat(Runs.text(SLOW_DRIVE).vmstat().get(VmstatItem.PGMAJFAULT)).isBetween(1903L, 1943L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kernel=6.12",
        "machine.hugepages.64kB=always",
        "objects.o.pages=5000 objects.o.group=g",
        "devices.d.model=hard-disk",
        "devices.d.model=zram",
        "machine.lru=exact",
        "zswap.max-pool-percent=2",
        "zswap.shrinker-enabled=true devices.d.model=cloud-disk",
        "zswap.shrinker-enabled=true machine.lru=classic devices.d.model=nvme"
      })
  void noPageStaysInMemory(String settings) {
    String oneRead = " processes.p.vmas.v.pages=14000 processes.p.tasks.t.accesses=1";
    MachineReport.MemoryLevels memory =
        Runs.text(SLOW_DRIVE, (settings + oneRead + " machine.page-cluster=0").split(" ", -1))
            .memory();

    assertThat(memory.swapCached()).isLessThanOrEqualTo(1);
    assertThat(memory.activeAnon() + memory.inactiveAnon()).isLessThanOrEqualTo(1);
  }

  /** The holes of a used area give each page its own write. */
  @Test
  void aLongBacklogOfWritesIsNotScannedAfterEachOfThem() {
    Experiment experiment =
        CheckedRun.read(
            SLOW_DRIVE,
            "kernel=6.18",
            "devices.d.model=cloud-disk",
            "swap.s.size=512MiB",
            "used-swap.size=192MiB",
            "processes.p.tasks.t.accesses=1");
    assertThat(new Machine(experiment).deliveringAtMost(10 * 24576).run().leftInMemory()).isEmpty();
  }
}
