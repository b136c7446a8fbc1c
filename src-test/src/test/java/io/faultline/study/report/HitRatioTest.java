package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineMetrics;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hit ratio counts only pages that were read ahead, which {@code swap_ra_hit} does not. */
@Tag("integration")
class HitRatioTest {

  private static final String SERVER =
      """
      kernel = "6.12.122"
      machine { cpus = 2, memory = 1GiB }
      devices.ssd { model = sata-ssd, spread = 0 }
      swap.main { device = ssd, size = 256MiB }
      groups.server { memory-max = 48MiB }
      processes.db {
        group = server
        vmas.heap { pages = 8192 }
        tasks.query { vma = heap, pattern = zipf, exponent = 0.9, accesses = 40000, think = 5us }
      }
      processes.batch {
        group = server
        vmas.buffer { pages = 8192 }
        tasks.scan { vma = buffer, pattern = sequential, write = true, passes = 3 }
      }
      push-out = false
      """;

  @Test
  void faultsOnPagesUnderWritebackAreNoReadahead() {
    MachineReport run = new Machine(ExperimentReader.text("server", SERVER).read()).run();
    double ratio = MachineMetrics.value("hit-ratio", run);
    Summary summary = Summary.of(run, 0);

    assertThat(run.vmstat().get(VmstatItem.SWAP_RA_HIT))
        .isGreaterThan(run.vmstat().get(VmstatItem.SWAP_RA));
    assertThat(run.ledger().usedReadahead() + run.ledger().wastedReadahead())
        .isEqualTo(run.ledger().usableReadahead());
    assertThat(ratio).isBetween(0.99, 1.0);
    assertThat(new RunTables(summary, 1, false, true).document().text())
        .contains(
            "a hit ratio of " + Figures.percent(ratio), "hit ratio is " + Figures.percent(ratio));
  }

  @Test
  void withoutSuchFaultsItIsTheRatioOfTheCounters() {
    MachineReport run = new Machine(ExperimentReader.preset("trap").read()).run();

    assertThat(MachineMetrics.value("hit-ratio", run))
        .isEqualTo(
            (double) run.vmstat().get(VmstatItem.SWAP_RA_HIT)
                / run.vmstat().get(VmstatItem.SWAP_RA));
  }
}
