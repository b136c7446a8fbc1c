package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the CPU scheduler does to whole runs. */
class SchedulingTest {

  private static Vmstat oneCpuOnZram(String... settings) {
    return Runs.text(
            """
            kernel = "6.12", push-out = false
            machine { cpus = 1, memory = 32MiB, min-free-kbytes = 1024 }
            devices.z { model = zram, compressor = lz4 }
            swap.a { device = z, size = 64MiB }
            processes.p.vmas.v { pages = 10000, populate = true }
            processes.p.tasks.t { vma = v, pattern = random, write = true, accesses = 8000, think = 5us }
            """,
            settings)
        .vmstat();
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.1", "6.12", "7.3"})
  void aWokenKswapdGetsTheOnlyCpuSoonEnoughToDoMostOfTheReclaim(String kernel) {
    Vmstat counted = oneCpuOnZram("kernel=" + kernel);
    assertThat(counted.get(VmstatItem.PGSTEAL_KSWAPD))
        .isGreaterThan(3 * counted.get(VmstatItem.PGSTEAL_DIRECT));
  }

  @Test
  void underRoundRobinTheTaskDoesMuchOfTheReclaimItself() {
    assertThat(oneCpuOnZram("machine.cpu.scheduler=round-robin").get(VmstatItem.PGSTEAL_DIRECT))
        .isGreaterThan(2 * oneCpuOnZram().get(VmstatItem.PGSTEAL_DIRECT));
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.1", "6.12", "7.3"})
  void threeTasksShareTwoCpusFairlyEvenIfEachThinksInOnePiece(String kernel) {
    MachineReport report =
        Runs.text(
            """
            machine.cpus = 2, push-out = false
            processes.p.vmas.v.pages = 1
            processes.p.tasks.a { vma = v, pattern = sequential, think = 1s }
            processes.p.tasks.b { vma = v, pattern = sequential, think = 1s }
            processes.p.tasks.c { vma = v, pattern = sequential, think = 1s }
            """,
            "kernel=" + kernel);
    assertThat(report.virtualNanos()).isBetween(1_500_000_000L, 1_550_000_000L);
  }

  @Test
  void theLastSleepForMemoryHighIsPartOfTheRun() {
    MachineReport report =
        Runs.text(
            """
            kernel = "6.12", init = none, push-out = false
            groups.g.memory-high = 4MiB
            processes.p { group = g, vmas.v.pages = 1090, tasks.t { vma = v, pattern = sequential, write = true } }
            """);
    // two batches above the limit: 64 s * ((64 / 1024)^2 + (128 / 1024)^2)
    assertThat(report.virtualNanos()).isBetween(1_250_000_000L, 1_270_000_000L);
  }
}
