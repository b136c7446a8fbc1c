package io.faultline.admin.advise;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.diagnosis.Note;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Release;
import io.faultline.invariants.CheckedRun;
import io.faultline.study.report.KnownBug;
import io.faultline.study.report.KnownBugTest;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.SingleRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Advice avoids each kill of docs/findings.md, or names it and what avoids it. */
class KillRiskTest {

  private static final Map<Knob, String> ZSWAP = Map.of(MachineKnob.COMPRESSION, "zswap with lz4");
  private static final Map<String, Map<Knob, String>> CHANGES =
      Map.of(
          "zswap", ZSWAP,
          "zram", Map.of(MachineKnob.COMPRESSION, "zram with lz4"),
          "none", Map.of(MachineKnob.COMPRESSION, "none"),
          "pool", Map.of(MachineKnob.SIZE, "50"),
          "classic", Map.of(MachineKnob.LRU, "classic"),
          "readahead", Map.of(MachineKnob.PAGE_CLUSTER, "4"),
          "swappiness", Map.of(MachineKnob.SWAPPINESS, "180"),
          "folios", Map.of(FolioKnob.RECORDED, "always"));

  /** A workload without cgroups, on a host with MGLRU and swap on a drive. */
  private static Trials host(String kernel, String setting) {
    ExperimentReader reader = ExperimentReader.of("zram-or-zswap").set("kernel=\"" + kernel + "\"");
    return new Trials(
        setting.isEmpty() ? reader : reader.set(setting), new Runner(), Goal.FASTEST, Host.UNKNOWN);
  }

  private static Commands commands(Trials host, Map<Knob, String> change) {
    return Commands.of(change, host.stated, host.experiment(change), host.host);
  }

  private static List<String> alwaysShown(Commands commands) {
    return Note.texts(
        commands.warnings().stream()
            .filter(note -> note.severity() == Note.Severity.HARM)
            .toList());
  }

  @Test
  void everyKillInTheFindingsHasAWarning() throws IOException {
    List<String> commits =
        Files.readAllLines(Path.of("../docs/findings.md")).stream()
            .filter(row -> row.matches("\\|[^|]*kill.*\\| [0-9a-f]{12}( and \\w+)? \\|.*"))
            .map(row -> row.split("\\|", -1)[3].strip().substring(0, 12))
            .toList();
    List<String> warnings =
        Stream.of(KnownBug.values()).map(bug -> bug.warning(Release.newest())).toList();

    assertThat(commits).hasSize(6);
    assertThat(warnings.toString()).contains(commits);
  }

  @ParameterizedTest
  @CsvSource({
    "7.3, '', zswap, dca4437a5861, memory.zswap.max",
    "7.4, '', zswap, 1f2b4b28aafe, memory.zswap.max",
    "7.3, zswap.enabled=true, pool, dca4437a5861, memory.zswap.max",
    "7.3, zswap.shrinker-enabled=true, pool, 1f2b4b28aafe, memory.zswap.max",
    "6.12, '', classic, 90a6f2a8f442, MGLRU",
    "6.1, vm.page-cluster=0, readahead, below 4 MiB, vm.page-cluster=0",
    "6.15.3, '', readahead, below 4 MiB, vm.page-cluster=0",
    "6.15.4, '', readahead, below 64 MiB, vm.page-cluster=0",
    "7.3, '', readahead, e70c301faece, vm.page-cluster=0",
    "7.3, zswap.enabled=true, none, e70c301faece, vm.page-cluster=0",
    "6.12, zswap.enabled=true, folios, 5ed890ce5147, large folios off",
    "6.10, machine.hugepages.64kB=always, zswap, 5ed890ce5147, large folios off",
    "6.8, machine.hugepages.2048kB=always, zswap, 5ed890ce5147, large folios off",
    "6.12, machine.hugepages.2048kB=always, zswap, 5ed890ce5147, large folios off",
    "6.12, '', zswap, for Linux 6.12, Ask again"
  })
  void aNewRiskIsNamedInTheShortAnswerAndInEveryScript(
      String kernel, String setting, String change, String bug, String remedy) {
    Commands commands = commands(host(kernel, setting), requireNonNull(CHANGES.get(change)));

    assertThat(alwaysShown(commands)).anyMatch(text -> text.contains(bug) && text.contains(remedy));
    assertThat(commands.scripts().values()).hasSize(3).allMatch(script -> script.contains(bug));
  }

  @ParameterizedTest
  @CsvSource({
    "6.18, '', zswap",
    "7.2, zswap.enabled=true, pool",
    "7.3, '', zram",
    "7.3, machine.lru=classic, swappiness",
    "7.3, vm.page-cluster=5, readahead",
    "6.11, '', classic",
    "6.9, zswap.enabled=true, folios",
    "6.13, zswap.enabled=true, folios"
  })
  void aChangeThatAddsNoRiskRaisesNoAlarm(String kernel, String setting, String change) {
    assertThat(alwaysShown(commands(host(kernel, setting), requireNonNull(CHANGES.get(change)))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6.18, '', zswap", "7.2, zswap.enabled=true, pool", "7.3, '', zswap"})
  void zswapComesWithItsShrinkerAndWithoutReadahead(String kernel, String setting, String change) {
    Commands commands = commands(host(kernel, setting), requireNonNull(CHANGES.get(change)));

    assertThat(commands.tryNow().get(0))
        .contains("echo Y > /sys/module/zswap/parameters/shrinker_enabled", "vm.page-cluster=0");
    assertThat(commands.persist().get(0)).contains("shrinker_enabled - - - - Y");
    assertThat(commands.undo().get(0)).contains("restore_value zswap-shrinker_enabled");
    assertThat(commands.introduction()).contains("dca4437a5861", "84798514db50");
  }

  @Test
  void aRunnerUpNamesOnlyItsOwnRisks() {
    Trials host = host("7.3", "");

    assertThat(
            KillRisk.ofAlternatives(host, requireNonNull(CHANGES.get("zram")), List.of(ZSWAP))
                .toString())
        .contains("dca4437a5861", "memory.zswap.max");
    assertThat(KillRisk.ofAlternatives(host, ZSWAP, List.of(ZSWAP))).isEmpty();
  }

  @Test
  void aFirstSwapAreaNamesTheRisksOfThePresentSettings() {
    Trials host = host("7.3", "zswap.enabled=true");
    Trials swapless = host("7.3", "swap.a.enabled=false");

    assertThat(swapless.guard().warnings(host.stated).toString())
        .contains("dca4437a5861", "84798514db50", "e70c301faece");
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.18", "7.2"})
  void anotherCgroupSurvivesTheAdvisedZswap(String kernel) {
    String[] advised =
        Stream.concat(
                Stream.of("kernel=\"" + kernel + "\""), host(kernel, "").settings(ZSWAP).stream())
            .toArray(String[]::new);

    for (String neighbor : List.of(KnownBugTest.RANDOM_WRITER, KnownBugTest.WASTEFUL)) {
      assertThat(
              new SingleRun(CheckedRun.read(neighbor, advised)).run().summary().memory().killed())
          .isEmpty();
    }
  }

  private static KillRisk guard(String... settings) {
    return new KillRisk(CheckedRun.read(KnownBugTest.WASTEFUL, settings));
  }

  @ParameterizedTest
  @CsvSource({"6.15,", "6.16, 0", "7.3, 0", "7.4,"})
  void newZswapComesWithoutReadaheadOnAKernelWithTheBug(String kernel, String pageCluster) {
    KillRisk guard = guard("kernel=\"" + kernel + "\"", "zswap.enabled=false");

    assertThat(guard.completed(ZSWAP).get(MachineKnob.PAGE_CLUSTER)).isEqualTo(pageCluster);
  }

  @Test
  void readaheadIsNotTurnedOnBesideZswap() {
    Map<Knob, String> readahead = Map.of(MachineKnob.PAGE_CLUSTER, "2");

    assertThat(guard("vm.page-cluster=0").forbids(readahead)).isTrue();
    assertThat(guard("zswap.enabled=false").forbids(readahead)).isFalse();
  }

  @Test
  void thePresentSettingsAndZramAreLeftAlone() {
    Map<Knob, String> zram = Map.of(MachineKnob.COMPRESSION, "zram with lz4");

    assertThat(guard().completed(Map.of())).isEmpty();
    assertThat(guard().completed(zram)).isEqualTo(zram);
  }
}
