package io.faultline.phenomena;

import static io.faultline.actors.observe.VmstatItem.PGMAJFAULT;
import static io.faultline.actors.observe.VmstatItem.PSWPIN;
import static io.faultline.actors.observe.VmstatItem.SWAP_RA;
import static io.faultline.actors.observe.VmstatItem.SWPIN_ZERO;
import static io.faultline.phenomena.Runs.majorFaults;
import static io.faultline.phenomena.Runs.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pending patch that reads a page in zswap without readahead. */
class ZswapReadaheadBypassTest {

  private static final String BYPASS = "patches.zswap-readahead-bypass=true";
  private static final int PAGES = 512;

  private static final String MACHINE =
      """
      kernel = "7.3"
      machine { cpus = 1, memory = 64MiB }
      groups.g.memory-max = 16MiB
      devices.d.model = nvme
      swap.a { device = d, size = 16MiB }
      zswap.compressor = zstd
      """;

  /** One pass over pages that are all in zswap. */
  private static final String SCAN =
      MACHINE
          + """
          processes.p { group = g, vmas.v.pages = 512, tasks.scan { vma = v, pattern = sequential } }
          """;

  @ParameterizedTest
  @ValueSource(strings = {"kernel=\"7.3\"", "kernel=\"6.1\"", "machine.vma-ra-enabled=false"})
  void aPageInZswapIsReadAlone(String setting) {
    assertThat(text(SCAN, setting).vmstat().get(SWAP_RA)).isGreaterThan(PAGES / 2);

    MachineReport patched = text(SCAN, setting, BYPASS);
    assertThat(patched.vmstat().get(SWAP_RA)).isZero();
    assertThat(patched.vmstat().get(PGMAJFAULT)).isEqualTo(PAGES);
    assertThat(patched.virtualNanos())
        .isEqualTo(text(SCAN, setting, "machine.page-cluster=0").virtualNanos());
  }

  @Test
  void aCgroupThatSwapsToTheDriveKeepsItsReadahead() {
    MachineReport report =
        text(
            SCAN
                + """
                groups.h { memory-max = 16MiB, zswap-max = 0 }
                processes.q {
                  group = h, vmas.v.pages = 512, tasks.drive { vma = v, pattern = sequential }
                }
                """,
            BYPASS);

    assertThat(report.vmstat().get(PSWPIN)).isEqualTo(PAGES);
    assertThat(majorFaults(report, "scan")).isEqualTo(PAGES);
    assertThat(majorFaults(report, "drive")).isLessThan(PAGES / 4);
  }

  @Test
  void aFaultOnAPageOfZerosStillReadsAhead() {
    MachineReport report = text(SCAN, BYPASS, "processes.p.vmas.v.zero-filled=0.4");

    assertThat(report.vmstat().get(PSWPIN)).isZero();
    assertThat(report.vmstat().get(PGMAJFAULT) + report.vmstat().get(SWAP_RA)).isEqualTo(PAGES);
    assertThat(report.vmstat().get(SWAP_RA)).isPositive();
  }

  @Test
  void aBuildCanHavePagesOfZeros() {
    String build =
        MACHINE
            + """
            groups.g.memory-max = 1MiB
            builds.b { group = g, jobs = 2, units = 2, pages = 400, bursts = 4, revisits = 100 }
            """;

    assertThat(text(build).vmstat().get(SWPIN_ZERO)).isZero();
    assertThat(text(build, "builds.b.zero-filled=0.5").vmstat().get(SWPIN_ZERO)).isPositive();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "objects.o { group = g, pages = 512 }, processes.p.tasks.t { object = o, pattern = sequential }",
        "processes.p { group = g, vmas.v { pages = 512, populate = true } }, swapoff.s.area = a",
        "zswap.enabled = false, processes.p { vmas.v.pages = 512, tasks.t { vma = v, pattern = sequential } }"
      })
  void tmpfsSwapoffAndMachinesWithoutZswapAreUnchanged(String workload) {
    MachineReport base = text(MACHINE + workload);
    MachineReport patched = text(MACHINE + workload, BYPASS);

    assertThat(patched.vmstat().get(SWAP_RA)).isPositive().isEqualTo(base.vmstat().get(SWAP_RA));
    assertThat(patched.virtualNanos()).isEqualTo(base.virtualNanos());
  }

  @Test
  void theCanonicalTextNamesThePatchOnlyIfItIsApplied() {
    ExperimentReader reader = ExperimentReader.text("scan", SCAN);
    Experiment patched = reader.set(BYPASS).read();

    assertThat(reader.read().render()).doesNotContain("patches");
    assertThat(ExperimentReader.text("scan", patched.render()).read()).isEqualTo(patched);
  }
}
