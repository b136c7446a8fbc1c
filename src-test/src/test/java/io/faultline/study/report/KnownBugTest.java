package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.config.KernelVersion;
import io.faultline.invariants.CheckedRun;
import io.faultline.study.runs.SingleRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bug is named only if the run without it ends differently. */
public class KnownBugTest {

  /** A reader that leaves a part of each readahead window untouched. */
  public static final String WASTEFUL =
      """
      kernel = "7.3.8"
      machine { cpus = 1, memory = 64MiB }
      groups.g.memory-max = 2MiB
      devices.d.model = nvme
      swap.a { device = d, size = 64MiB }
      zswap.compressor = lz4
      processes.p { group = g, vmas.v { pages = 4096, content = index, populate = true } }
      processes.p.tasks.t { vma = v, pattern = sequential, chunks = 400, chunk-pages = 32, accesses = 6 }
      """;

  /** A writer of more random data than its cgroup can hold. */
  public static final String RANDOM_WRITER =
      """
      kernel = "7.3.8"
      machine { cpus = 1, memory = 64MiB, lru = mglru }
      groups.g.memory-max = 4MiB
      devices.d.model = nvme
      swap.a { device = d, size = 64MiB }
      zswap.compressor = lzo
      init = none
      push-out = false
      processes.p { group = g, vmas.v { pages = 1536, incompressible = 1 } }
      processes.p.tasks.t { vma = v, pattern = sequential, write = true }
      """;

  private static Summary run(String text, String... settings) {
    return new SingleRun(CheckedRun.read(text, settings)).run().summary();
  }

  private static String recorded(String name) throws IOException {
    Path file = Path.of("src/test/resources/recordings/timed", name, "experiment.conf");
    return FormerDefaults.ofStored(ExperimentReader.file(file)).stated();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kernel=\"6.16\"", "kernel=\"7.3.8\"", "machine.lru=mglru"})
  void aKillByUnusedReadaheadNamesTheCommitAndTheRemedy(String setting) {
    assertThat(String.join(" ", Findings.of(run(WASTEFUL, setting))))
        .contains("84798514db50", "no process is killed", "vm.page-cluster=0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kernel=\"6.15\"",
        "kernel=\"7.4\"",
        "vm.page-cluster=0",
        "rules.write-unmapped-swap-cache=true",
        "patches.write-unmapped-swap-cache=true"
      })
  void eachRemedyAvoidsIt(String setting) {
    Summary summary = run(WASTEFUL, setting);

    assertThat(summary.memory().killed()).isEmpty();
    assertThat(summary.kernelBugs()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kernel=\"6.18\"",
        "kernel=\"7.4\"",
        "machine.lru=classic",
        "zswap.shrinker-enabled=true",
        "processes.p.vmas.v.incompressible=0.6"
      })
  void aKillByIncompressiblePagesNamesTheCommitAndTheRemedy(String setting) {
    assertThat(String.join(" ", Findings.of(run(RANDOM_WRITER, setting))))
        .contains("dca4437a5861", "no process is killed", "memory.zswap.max");
  }

  @ParameterizedTest
  @CsvSource({
    "kernel=\"6.17\", 0",
    "groups.g.zswap-max=1MiB, 0",
    "processes.p.vmas.v.incompressible=0.1, 0",
    "groups.g.swap-max=1MiB, 1",
    "'processes.p.vmas.v={ pages = 4096, incompressible = 0 }', 1"
  })
  void incompressiblePagesAreNotBlamedOtherwise(String setting, int kills) {
    Summary summary = run(RANDOM_WRITER, setting);

    assertThat(summary.memory().killed()).hasSize(kills);
    assertThat(summary.kernelBugs()).isEmpty();
  }

  @Test
  void aKillThatTheFixDoesNotPreventIsNotBlamedOnIt() {
    Summary summary = run(WASTEFUL, "groups.g.swap-max=8MiB", "zswap.shrinker-enabled=true");

    assertThat(summary.memory().killed()).isNotEmpty();
    assertThat(summary.kernelBugs()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kernel=\"6.1\"", "kernel=\"7.3.8\""})
  void aKillWithinOnePluggedRequestBlamesNoCommit(String kernel) throws IOException {
    Summary summary =
        run(
            recorded("plugged-writes"),
            kernel,
            "processes.p.vmas.dirty.pages=128",
            "groups.g.memory-max=768KiB");

    assertThat(summary.kernelBugs()).map(BugSummary::name).containsExactly("plugged-writes");
    assertThat(String.join(" ", Findings.of(summary)))
        .contains("vm.page-cluster=0")
        .doesNotContain("(commit");
  }

  @ParameterizedTest
  @CsvSource({
    "UNUSED_ZSWAP_READAHEAD, 6.16.0 7.3.8, 6.15 7.3.9 7.4, 'since Linux 6.16,', 7.4 or 7.3.9.",
    "EMPTY_INACTIVE_LIST, 6.12.0 7.4, 6.11, 'since Linux 6.12,', not affected.",
    "STALE_ZSWAP_SHRINKER, 7.3.0 7.4, 6.7 7.2, 'since Linux 7.3,', writeback is 0.",
    "INCOMPRESSIBLE_IN_ZSWAP, 6.18.0 7.4, 6.17, 'since Linux 6.18,', before Linux 7.3.",
    "NONFULL_CLUSTERS_FIRST, 6.18.0 7.3.9, 6.12.30 7.3.10 7.4, 'since Linux 6.18,', 7.4 or 7.3.10.",
    "PLUG_TESTS_OLDEST, 6.12.35 6.15.4 6.16.0, 6.12.34 6.15.3, 'since Linux 6.16, 6.12.35 or 6.15.4,', =0.",
    "PLUGGED_WRITES, 6.1 7.4, , reclaim can, =0.",
    "REFUSED_LARGE_FOLIOS, 6.8 6.12, 6.7 6.13, zswap refuses, upgrade to Linux 6.13."
  })
  void theStatedVersionsAreThoseOfTheRules(
      KnownBug bug, String with, @Nullable String without, String description, String remedy) {
    Predicate<String> has = version -> bug.isIn(KernelVersion.named(version).kernel());

    assertThat(with.split(" ", -1)).allMatch(has);
    assertThat(Stream.ofNullable(without).flatMap(Pattern.compile(" ")::splitAsStream))
        .noneMatch(has);
    assertThat(bug.inWords()).startsWith(description);
    assertThat(bug.remedy()).endsWith(remedy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"machine.lru=classic", "machine.lru=mglru"})
  void aKillByRefusedLargeFoliosIsNamed(String lru) throws IOException {
    String text = Files.readString(Path.of("../docs/findings/large-folio-kill/experiment.conf"));

    assertThat(run(text, lru).kernelBugs()).map(BugSummary::name).contains("refused-large-folios");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "zswap-writeback/stale-shrinker, stale-zswap-shrinker",
    "classic-lru/empty-inactive, empty-inactive-list",
    "plugged-writes, plug-tests-oldest",
    "used-swap/holes, nonfull-clusters-first"
  })
  void theOtherBugsAreNamedInTheirRecordedRuns(String recording, String bug) throws IOException {
    assertThat(run(recorded(recording)).kernelBugs()).map(BugSummary::name).containsExactly(bug);
  }
}
