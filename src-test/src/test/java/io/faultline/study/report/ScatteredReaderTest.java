package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.invariants.CheckedRun;
import io.faultline.study.runs.SingleRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sequential reader is healthy, trapped or scattered. */
class ScatteredReaderTest {
  private static final String FRESH = "used-swap.size=0";
  private static final String LOOKUPS =
      "processes.lookup.tasks.t={copies=3,object=index,pattern=random,background=true}";

  private static Summary run(String... settings) {
    String text =
        """
        kernel = "7.3.8"
        machine { cpus = 4, memory = 32MiB }
        devices.d { model = nvme, spread = 0 }
        swap.s { device = d, size = 64MiB }
        used-swap { size = 25MiB, freed = 5MiB }
        order = [file]
        objects { file.pages = 1024, index.pages = 4096 }
        processes.scan.tasks.t { object = file, pattern = sequential, start = 1ms }
        """;
    return new SingleRun(CheckedRun.read(text, settings)).run().summary();
  }

  @Test
  void aReaderInTheHolesIsScatteredAndTheBugIsNamed() {
    Summary summary = run();
    assertThat(summary.contention()).isEmpty();
    assertThat(String.join(" ", Findings.of(summary)))
        .contains(
            "scan.t is scattered",
            "9a42aed48421",
            "rules.prefer-nonfull-clusters=false, scan.t takes");
    JsonNode json = new ObjectMapper().valueToTree(summary);
    assertThat(json.at("/scattered/0/privateMissShare").asDouble()).isGreaterThan(0.5);
    assertThat(json.at("/kernelBugs/0/task/name").asText()).isEqualTo("scan.t");
    assertThat(json.has("control")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FRESH,
        "swap.s.discard=pages",
        "swap.s.discard=both",
        "kernel=7.4",
        "kernel=6.17",
        "devices.d.model=zram",
        "vm.page-cluster=0"
      })
  void nobodyIsScatteredInFreeClustersOrWithoutReadahead(String setting) {
    assertThat(run(setting).verdicts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"once, nvme", "pages, hard-disk"})
  void aDiscardThatSparesFreedClustersIsNoRemedy(String discard, String drive) {
    assertThat(run("swap.s.discard=" + discard, "devices.d.model=" + drive).scattered()).hasSize(1);
  }

  @Test
  void discardWorksOnAVirtualDriveThatClaimsToRotate() {
    Summary without = run("devices.d.rotational=true");

    assertThat(without.kernelBugs())
        .map(BugSummary::remedy)
        .singleElement()
        .asString()
        .contains("--discard=pages");
    assertThat(run("devices.d.rotational=true", "swap.s.discard=pages").verdicts()).isEmpty();
  }

  @Test
  void aDiscardOptionThatIsSetIsNotAdvised() {
    Summary summary = run("devices.d.model=hard-disk", "swap.s.discard=pages");

    assertThat(summary.kernelBugs())
        .map(BugSummary::remedy)
        .containsExactly("Upgrade to Linux 7.4 or 7.3.10.");
  }

  @Test
  void discardIsAdvisedOnlyForTheAreaThatLacksIt() {
    Summary summary =
        run("swap.s.priority=2", "swap.t={device=d,size=1MiB,priority=1,discard=both}");

    assertThat(summary.kernelBugs())
        .map(BugSummary::remedy)
        .singleElement()
        .asString()
        .contains("--discard=pages for swap.s if");
  }

  @Test
  void theBugIsNotNamedWhereNoClusterIsFree() {
    Summary summary = run("swap.s.size=30724KiB", "objects.index.pages=1");
    assertThat(summary.scattered()).hasSize(1);
    assertThat(summary.kernelBugs()).isEmpty();
  }

  @Test
  void aTrappedReaderIsNotScatteredAndIsFoundWithoutMajorFaults() {
    Summary summary = run(FRESH, LOOKUPS, "objects.file.pages=256");
    assertThat(summary.counter(VmstatItem.PGMAJFAULT)).isZero();
    assertThat(summary.contention()).startsWith("The readahead of scan.t collapsed");
    assertThat(summary.verdicts()).isEmpty();
  }

  @Test
  void lookupsAreNeitherBlamedNorCalledScattered() {
    Summary summary = run(LOOKUPS);
    assertThat(summary.contention()).isEmpty();
    assertThat(summary.scattered()).map(ScatteredReader::name).containsExactly("scan.t");
  }
}
