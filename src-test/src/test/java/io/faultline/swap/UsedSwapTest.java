package io.faultline.swap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.app.Typed;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.UsedSwapSpec;
import io.faultline.config.scaling.Scaling;
import io.faultline.invariants.CheckedRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages that a history leaves on swap. */
class UsedSwapTest {
  private static Experiment read(String... settings) {
    return CheckedRun.read(
        """
        kernel = "7.3"
        machine { cpus = 2, memory = 16MiB }
        devices.d.model = nvme
        swap.s { device = d, size = 4MiB, priority = 1 }
        used-swap.size = 2MiB
        push-out = false
        processes.p { vmas.v.pages = 8, tasks.t { vma = v, pattern = sequential } }
        """,
        settings);
  }

  private static MachineReport run(String... settings) {
    MachineReport report = new Machine(read(settings)).run();
    assertThat(report.invariantsHold()).isTrue();
    return report;
  }

  @ParameterizedTest
  @CsvSource({
    "3.6, nvme",
    "4.14, nvme",
    "6.1, hard-disk",
    "6.12, nvme",
    "7.3, hard-disk",
    "7.3, zram"
  })
  void swapoffBringsBackExactlyTheSurvivors(String kernel, String drive) {
    MachineReport report =
        run("kernel=" + kernel, "devices.d.model=" + drive, "swapoff.off.area=s");
    assertThat(report.swapoffs().get(0).record().emptied()).isTrue();
    assertThat(report.swapoffs().get(0).record().pages()).isEqualTo(512);
  }

  @Test
  void theHistoryLeavesSlotsButNoTaskAndNoCount() {
    MachineReport report = run();
    assertThat(report.areas().get(0).used()).isEqualTo(512);
    assertThat(report.tasks()).hasSize(1);
    assertThat(report.vmstat().get(VmstatItem.PSWPOUT)).isZero();
    assertThat(report.placement()).isEqualTo(run("used-swap.size=0").placement());
  }

  @Test
  void areasFillByPriority() {
    MachineReport report = run("swap.t={device=d,size=1MiB,priority=2}", "used-swap.freed=0");
    assertThat(report.areas()).map(MachineReport.AreaReport::used).containsExactly(257L, 255L);
  }

  @Test
  void aHistoryThatDoesNotFitIsRefused() {
    assertThatThrownBy(() -> read("used-swap.size=3MiB"))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("used-swap needs 4608KiB of swap");
  }

  @Test
  void aScaledHistoryStillFitsAndIsPrinted() {
    Experiment half = new Scaling(0.5).of(read("used-swap.freed=2044KiB", "swap.s.discard=both"));
    Experiment again = CheckedRun.read(half.render());
    assertThat(again.usedSwap()).contains(new UsedSwapSpec(256, 255));
    assertThat(again.swapAreas().get(0).discard()).isEqualTo(SwapAreaSpec.Discard.BOTH);
  }

  @Test
  void aSwapoffWhoseReadaheadAllCountsAsHitsIsNotBlamed() {
    Typed run = Typed.typed("run", "contention/used-tmpfs-alone", "--set", "swapoff.s.area=s");

    assertThat(run.out())
        .contains("Swapoff emptied", "The hit ratio is 100.0 %")
        .doesNotContain("without counting a hit");
  }
}
