package io.faultline.admin.advise;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.diagnosis.Note;
import io.faultline.admin.snapshot.KernelFeatures;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Advice avoids each kill of docs/findings.md, unless a snapshot has no cgroup at risk. */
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
    "7.3, '', zswap, dca4437a5861",
    "7.4, '', zswap, 1f2b4b28aafe",
    "7.3, zswap.enabled=true, pool, dca4437a5861",
    "7.3, 'zswap={ enabled = true, shrinker-enabled = true }', pool, 1f2b4b28aafe",
    "6.12, '', classic, 90a6f2a8f442",
    "6.1, vm.page-cluster=0, readahead, below 4 MiB",
    "6.15.3, '', readahead, below 4 MiB",
    "6.15.4, '', readahead, below 64 MiB",
    "7.3, '', readahead, e70c301faece",
    "6.12, zswap.enabled=true, folios, 5ed890ce5147",
    "6.10, machine.hugepages.64kB=always, zswap, 5ed890ce5147",
    "6.8, machine.hugepages.2048kB=always, zswap, 5ed890ce5147",
    "6.12, machine.hugepages.2048kB=always, zswap, 5ed890ce5147"
  })
  void aChangeWithAKnownKillIsNotTried(String kernel, String setting, String change, String bug) {
    Trials host = host(kernel, setting);
    Map<Knob, String> turned = requireNonNull(CHANGES.get(change));

    assertThat(host.isPossible(turned)).isFalse();
    assertThat(host.guard().risks(host.experiment(turned)))
        .anyMatch(risk -> risk.warning(host.stated.kernel()).contains(bug));
  }

  /** A snapshot of a host with MGLRU and swap on a drive, whose readings list these cgroups. */
  private static Trials snapshot(String kernel, String cgroups, String... settings) {
    ExperimentReader reader =
        ExperimentReader.text(
            "snapshot",
            """
            kernel = "%s"
            machine { memory = 1GiB, lru = mglru }
            devices.d.model = cloud-disk
            swap.d { device = d, size = 1GiB }
            processes.p { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential } }
            observed.readings = [{ cgroup = "", total = 1073741824 }, %s]
            """
                .formatted(kernel, cgroups));
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    return new Trials(reader, new Runner(), Goal.FASTEST, Host.of(reader));
  }

  private static String limited(long mib) {
    return "{ cgroup = \"/a.service\", limit = %s },".formatted(mib << 20);
  }

  @ParameterizedTest
  @CsvSource({"zswap, 512, 1024, 1024", "classic, 512, 1024, 1024", "readahead, 63, 64, 64"})
  void aSnapshotWithoutACgroupAtRiskAllowsTheChangeAndTheScriptsCheckAgain(
      String change, long exposed, long safe, long checked) {
    Map<Knob, String> turned = requireNonNull(CHANGES.get(change));

    assertThat(snapshot("7.3", limited(exposed)).isPossible(turned)).isFalse();
    for (Trials host : List.of(snapshot("7.3", limited(safe)), snapshot("7.3", ""))) {
      assertThat(host.isPossible(turned)).isTrue();
      Commands commands = commands(host, turned);
      assertThat(alwaysShown(commands)).isEmpty();
      assertThat(List.of(commands.tryNow().get(0), commands.persist().get(0)))
          .allMatch(script -> script.contains("\nneed_no_small_cgroup " + checked + "\n"));
    }
  }

  @Test
  void aSnapshotThatMayMissACgroupAllowsNothing() {
    Map<Knob, String> readahead = requireNonNull(CHANGES.get("readahead"));

    assertThat(
            List.of(
                snapshot("7.3", limited(512).repeat(16)),
                snapshot("7.3", "", "observed.readings=null"),
                snapshot("7.3", "", "groups.c={}", "observed.cgroups.c=\"/\""),
                snapshot("7.3", "", "groups.c.memory-max=8MiB")))
        .noneMatch(host -> host.isPossible(readahead));
  }

  @Test
  void swapThatMovesToADriveComesWithoutReadahead() {
    Trials host = host("7.3", "zswap.enabled=true");
    Map<Knob, String> none = requireNonNull(CHANGES.get("none"));

    assertThat(host.isPossible(none)).isTrue();
    assertThat(host.experiment(none).machine().pageCluster()).isZero();
  }

  @Test
  void aFirstSwapAreaComesWithWhatAvoidsTheKills() {
    String[] swapless = {"swap.d.enabled=false", "push-out=false", "machine.lru=classic"};
    Map<Knob, String> file = Map.of(new SwapSize(), "25%");
    Map<Knob, String> zram = requireNonNull(CHANGES.get("zram"));
    Trials exposed = snapshot("7.3", limited(16), swapless);

    assertThat(exposed.guard().completed(file))
        .containsEntry(MachineKnob.PAGE_CLUSTER, "0")
        .containsEntry(MachineKnob.LRU, "mglru");
    assertThat(exposed.guard().completed(zram))
        .containsOnlyKeys(MachineKnob.COMPRESSION, MachineKnob.LRU);
    assertThat(List.of(file, zram))
        .allMatch(each -> exposed.guard().risks(exposed.experiment(each)).isEmpty());
    assertThat(snapshot("7.3", "", swapless).guard().completed(file)).isEqualTo(file);
  }

  @Test
  void aKernelWithoutMglruGetsItsFirstSwapWithAWarningThatEveryAnswerShows() {
    Trials host =
        snapshot(
            "7.3",
            limited(512),
            "swap.d.enabled=false",
            "push-out=false",
            "machine.lru=classic",
            "observed.kernel-lacks=" + KernelFeatures.MGLRU);
    Map<Knob, String> file = Map.of(new SwapSize(), "25%");

    assertThat(host.isPossible(file)).isTrue();
    assertThat(alwaysShown(commands(host, file))).anyMatch(text -> text.contains("90a6f2a8f442"));
  }

  @ParameterizedTest
  @CsvSource({"6.12, zswap, 6 16", "6.16, zswap, 6 18", "7.2, zswap, 7 3", "6.8, classic, 6 12"})
  void theScriptsRefuseANewerKernelOnWhichTheChangeKills(
      String kernel, String change, String release) {
    Commands commands = commands(host(kernel, ""), requireNonNull(CHANGES.get(change)));

    assertThat(List.of(commands.tryNow().get(0), commands.persist().get(0)))
        .allMatch(script -> script.contains("\nneed_linux_before " + release + "\n"));
  }

  @Test
  @Tag("integration")
  void aFasterSettingWithAKnownKillIsOnlyAnAlternative() throws InterruptedException {
    ExperimentReader reader =
        ExperimentReader.text(
            "scan",
            """
            machine.memory = 64MiB
            vm.page-cluster = 0
            devices.d.model = cloud-disk
            swap.d { device = d, size = 16MiB }
            processes.p { vmas.v.pages = 512, tasks.t { vma = v, pattern = sequential } }
            """);
    Trials trials = new Trials(reader, new Runner(), Goal.FASTEST, Host.UNKNOWN);
    Verdict verdict =
        new Adviser(trials, List.of(MachineKnob.PAGE_CLUSTER), ModelError.MEASURED, 2).verdict();

    assertThat(verdict.set()).isEmpty();
    assertThat(Note.texts(verdict.notes()))
        .anyMatch(
            text -> text.matches("An alternative takes .* vm.page-cluster=5. .*OOM-killed.*"));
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
    assertThat(host(kernel, setting).isPossible(requireNonNull(CHANGES.get(change)))).isTrue();
    assertThat(alwaysShown(commands(host(kernel, setting), requireNonNull(CHANGES.get(change)))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6.18, '', zswap", "7.2, zswap.enabled=true, pool"})
  void zswapComesWithItsShrinkerAndWithoutReadahead(String kernel, String setting, String change) {
    Commands commands = commands(host(kernel, setting), requireNonNull(CHANGES.get(change)));

    assertThat(commands.tryNow().get(0))
        .contains("echo Y > /sys/module/zswap/parameters/shrinker_enabled", "vm.page-cluster=0");
    assertThat(commands.persist().get(0)).contains("shrinker_enabled - - - - Y");
    assertThat(commands.undo().get(0)).contains("restore_value zswap-shrinker_enabled");
    assertThat(commands.introduction()).contains("dca4437a5861", "84798514db50");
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
    return new KillRisk(CheckedRun.read(KnownBugTest.WASTEFUL, settings), Host.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"6.15,", "6.16, 0", "7.3.8, 0", "7.3,", "7.4,"})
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
