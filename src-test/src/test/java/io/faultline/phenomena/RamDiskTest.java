package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.device.DeviceStatistics;
import io.faultline.device.RamDisk;
import org.junit.jupiter.api.Test;

/** A RAM disk answers at once like zram, but neither compresses nor takes memory. */
class RamDiskTest {

  private static final String WRITER =
      """
      kernel = "6.12"
      machine { cpus = 1, memory = 64MiB }
      groups.g.memory-max = 1MiB
      devices.r.model = ramdisk
      swap.s { device = r, size = 16MiB }
      processes.p {
        group = g
        vmas.v.pages = 1024
        tasks.t { vma = v, pattern = sequential, write = true, passes = 2 }
      }
      """;

  private static Experiment read(String... settings) {
    ExperimentReader reader = ExperimentReader.text("it", WRITER);
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    return reader.read();
  }

  private static MachineReport run(String... settings) {
    return new Machine(read(settings)).run();
  }

  @Test
  void itIsPrintedAsItIsReadAndHasNoPool() {
    Experiment experiment = read();

    assertThat(experiment.device("r").figures()).isEqualTo(new RamDisk(700));
    assertThat(experiment.device("r").hasZsmallocPool()).isFalse();
    assertThat(read("devices.r.model=zram").device("r").hasZsmallocPool()).isTrue();
    assertThat(ExperimentReader.text("it", experiment.render()).read()).isEqualTo(experiment);
    assertThat(run().zram()).isEmpty();
  }

  @Test
  void everyPageInEitherDirectionCostsOneCopyOfCpuTime() {
    MachineReport fast = run();
    MachineReport slow = run("devices.r.copy=1700ns");

    DeviceStatistics.Summary moved = slow.devices().get(0).statistics();
    assertThat(moved.pagesRead()).isPositive();
    assertThat(moved.pagesWritten()).isPositive();
    assertThat(slow.systemNanos() - fast.systemNanos())
        .isEqualTo(1000 * (moved.pagesRead() + moved.pagesWritten()));
  }

  @Test
  void faultsReadAheadOnlyInKernelsWithoutSynchronousSwapIn() {
    assertThat(run().vmstat().get(VmstatItem.SWAP_RA)).isZero();
    assertThat(run("kernel=\"4.14\"").vmstat().get(VmstatItem.SWAP_RA)).isPositive();
  }

  @Test
  void pagesOfZerosInALargeFolioAreCopiedLikeOthers() {
    String folios = "machine.hugepages.64kB=always";
    String zeros = "processes.p.vmas.v.zero-filled=0.25";

    MachineReport fast = run(folios, zeros);
    MachineReport slow = run(folios, zeros, "devices.r.copy=1700ns");

    DeviceStatistics.Summary moved = slow.devices().get(0).statistics();
    assertThat(slow.systemNanos() - fast.systemNanos())
        .isEqualTo(1000 * (moved.pagesRead() + moved.pagesWritten()));
  }

  @Test
  void itHoldsNoFiles() {
    assertThatThrownBy(() -> read("files.f={device=r,size=1MiB}"))
        .hasMessageContaining("files.f.device");
  }
}
