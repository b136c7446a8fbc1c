package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.ExperimentReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with almost no memory left neither kill without need nor spin. */
class NearOomTest {

  private static MachineReport run(String name, String... settings) {
    ExperimentReader reader =
        ExperimentReader.file(
            Path.of("src/test/resources/io/faultline/invariants", name + ".conf"));
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    MachineReport report = new Machine(reader.read()).run();
    assertThat(report.invariantsHold()).isTrue();
    return report;
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "mglru, 8, khlebnikov-2012, 2104KiB",
    "mglru, 10, fixed, 2104KiB",
    "classic, 8, li-2012, 1000KiB",
    "exact, 8, li-2012, 572KiB"
  })
  void aReadaheadWindowThatDoesNotFitKillsNobody(
      String lru, int pageCluster, String algorithm, String limit) {
    MachineReport report =
        run(
            "killed-with-free-swap",
            "rules.write-unmapped-swap-cache=true", // Without this fix, Linux itself kills.
            "machine.lru=" + lru,
            "machine.page-cluster=" + pageCluster,
            "readahead.algorithm=" + algorithm,
            "groups.g1.memory-max=" + limit);

    assertThat(report.killed()).isEmpty();
  }

  @Test
  void aCgroupThatIsFullOfCompressedPagesIsNamedAsTheCause() {
    MachineReport report =
        run("killed-with-free-swap", "zswap.shrinker-enabled=false", "groups.g1.memory-max=1MiB");

    assertThat(report.killed().get(0).why()).contains("its pages in zswap used");
  }

  @ParameterizedTest
  @ValueSource(strings = {"swapoff-exact-slow", "swapoff-exact-no-end"})
  void aSwapoffWithTheExactLruDoesNotSpin(String name) {
    MachineReport exact = run(name);
    // Each of its batches is one page, and has a TLB flush of its own.
    long flushes = exact.vmstat().get(VmstatItem.PGSTEAL_ANON);

    assertThat(exact.messages() - flushes)
        .isLessThan(3 * run(name, "machine.lru=classic").messages());
  }

  @Test
  void theKillComesWhenSwapIsFull() {
    assertThat(run("slow-until-killed").killed().get(0).why()).endsWith("swap was full");
  }

  @ParameterizedTest
  @ValueSource(strings = {"killed-in-parallel-populate", "killed-with-window-and-file-read"})
  void framesThatAreChargedButNotYetUsedKillNobody(String name) {
    assertThat(run(name).killed()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"exact-rescans-writeback", "file-writer-starves", "memory-high-swapoff-spins"})
  @Timeout(120)
  void aRunThatMostlyWaitsSendsFewMessages(String name) {
    assertThat(run(name).messages()).isLessThan(50_000);
  }
}
