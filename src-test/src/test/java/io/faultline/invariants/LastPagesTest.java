package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When the last pages are in use somebody is killed, neither too soon nor never. */
class LastPagesTest {

  @Test
  void nobodyIsKilledWhileTheInactivePagesAreBeingRead() {
    MachineReport report =
        mortal(
            """
            kernel = "3.6", init = serial, push-out = false, seed = 2039
            machine { cpus = 1, memory = 824KiB, page-cluster = 5, swappiness = 1 }
            devices.d0.model = disk
            swap.a0 { device = d0, size = 3076KiB }
            processes.p0.vmas.v.pages = 512
            processes.p0.tasks {
              t0 { vma = v, pages = 128, pattern = random, accesses = 256 }
              t1 { vma = v, first-page = 128, pages = 128, pattern = zipf, exponent = 1.1 }
              t2 { vma = v, first-page = 256, pages = 128, pattern = reverse, write = true, think = 1us }
              t3 { vma = v, first-page = 384, pages = 128, accesses = 256
                   pattern = hot-cold, hot-share = 0.2, hot-accesses = 0.8 }
            }
            """);

    assertThat(report.killed()).isEmpty();
  }

  @Test
  void theKillerWaitsForReadsButNotForTasksThatWaitForAProcessor() {
    MachineReport report =
        mortal(
            """
            machine { cpus = 1, lru = mglru, page-cluster = 0, cpu.scheduler = round-robin }
            devices.d.model = sd-card
            swap.a { device = d, size = 8MiB }
            groups.g.memory-max = 8KiB
            processes.p0 { group = g, vmas.v.pages = 48 }
            processes.p0.tasks.t0 { vma = v, pattern = sequential, write = true, accesses = 60 }
            processes.p0.tasks.t1 { vma = v, pattern = random, write = true, accesses = 60 }
            processes.p2 { group = g, vmas.v.pages = 48 }
            processes.p2.tasks.t0 { vma = v, pattern = sequential, write = true, accesses = 60 }
            """);

    assertThat(report.killed().get(0).atNanos()).isBetween(4_000_000L, 8_000_000L);
  }

  @Test
  void aStalledChargeWhoseReclaimEndsAtOnceMayServeTheOthers() {
    MachineReport report =
        mortal(
            """
            kernel = "6.15", seed = 30
            machine { cpus = 4, lru = classic }
            devices.d.model = sd-card
            swap.a { device = d, size = 8MiB }
            groups.g.memory-max = 64KiB
            swapoff.s { area = a, start = 1ms }
            zswap {}
            processes.p0 { group = g, vmas.v.pages = 16 }
            processes.p0.tasks.t0 { vma = v, pattern = random, accesses = 60 }
            processes.p1 { group = g, vmas.v.pages = 16 }
            processes.p1.tasks.t0 { vma = v, pattern = random, accesses = 60 }
            """);

    assertThat(report.killed()).isEmpty();
  }

  @Test
  @Timeout(120)
  void zswapsWorkerGivesUpTheOnlyProcessorWhenItFindsNoMemory() {
    String hocon =
        """
        kernel = "6.19", init = none, push-out = false
        machine { cpus = 1, memory = 6060KiB, lru = classic }
        machine.cpu { time-slice = 10us, scheduler = cfs }
        devices.d { model = zram, mem-limit = 256KiB }
        swap.a { device = d, size = 10816KiB }
        zswap.max-pool-percent = 20
        groups.g.memory-max = 6060KiB
        processes.p0 { group = g, vmas.v.pages = 900 }
        processes.p0.tasks.t { vma = v, pattern = sequential, write = true }
        processes.p1 { group = g, vmas.v.pages = 900 }
        processes.p1.tasks.t { vma = v, pattern = sequential, write = true }
        """;

    assertThat(new Machine(CheckedRun.read(hocon)).run().killed()).hasSize(1);
  }

  private static MachineReport mortal(String hocon) {
    return CheckedRun.mortal(CheckedRun.read(hocon));
  }
}
