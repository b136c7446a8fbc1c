package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.app.serve.Settings.Shown;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.KernelRule;
import io.faultline.config.Presets;
import io.faultline.config.sweep.SuiteReader;
import io.faultline.phenomena.CollapseTest;
import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The settings of the web UI show real values, and none that they offer is refused. */
class SettingsTest {

  private static final Folders NONE = new Folders(List.of());
  private static final Limits LIMITS = new Limits(1, 50_000_000);

  /** The parameters of a query that begins with its source. */
  private static Function<String, Optional<String>> asked(String query) {
    Map<String, String> asked = new TreeMap<>();
    for (String pair : ("source=" + query).split("&", -1)) {
      asked.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
    }
    return key -> Optional.ofNullable(asked.get(key));
  }

  static Choice choice(String query) {
    return Choice.of(asked(query), NONE, LIMITS);
  }

  private static List<Shown> shown(String query) {
    return Choice.settings(asked(query), NONE, LIMITS).shown();
  }

  private static Optional<Shown> shown(String query, String key) {
    return shown(query).stream().filter(setting -> setting.key().equals(key)).findFirst();
  }

  static Stream<String> bundled() {
    return Stream.concat(Presets.QUESTIONS.stream(), Presets.names().stream())
        .filter(name -> LIMITS.allow(Presets.read(name)));
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "trap&counter=task, counter, Per thread",
    "trap&patches.proposed-readahead=on, algorithm, hits",
    "contention/waste, accesses, 1024",
    "mixed, memory, 64 MiB",
    "mixed&memory=50%, memory, 32 MiB",
    "mixed&counter=as stated&think=as stated, counter, Global",
    "mixed&drive=sata-ssd, counter, Per VMA",
    "mixed&memory-high.t=3.125%, memory-high.t, 32 MiB",
    "zram-or-zswap, think, 80 µs",
    "zram-or-zswap&memory=50%&compression=zram with zstd&zram-size=50, zram-size, 16 MiB",
    "zram-or-zswap&compression=zswap with lz4&zram-size=50, zswap-pool, 12.8 MiB (20%)",
    "pod-with-swap, limits-memory.web, 8 MiB"
  })
  void aSettingShowsItsRealValue(String query, String key, String label) {
    Shown setting = shown(query, key).orElseThrow();
    assertThat(setting.labels().get(setting.values().indexOf(setting.value()))).isEqualTo(label);
  }

  @Test
  void aChangeThatAnOldKernelRulesOutIsIgnored() {
    String query = "zram-or-zswap&kernel=5.6&lru=mglru&min-ttl=1000&swappiness=180";
    assertThat(choice(query).command())
        .isEqualTo("faultline run zram-or-zswap --set kernel=5.6 --set machine.lru=classic");
    assertThat(shown(query)).extracting(Shown::key).doesNotContain("lru", "min-ttl");
    assertThat(shown(query, "swappiness").orElseThrow().values()).endsWith("100");
  }

  @Test
  void aValuePastTheLimitsIsNotOffered() {
    assertThat(Choice.settings(asked("mixed"), NONE, new Limits(1, 50_000)).shown())
        .filteredOn(setting -> setting.key().equals("random"))
        .flatExtracting(Shown::values)
        .containsExactly("0", "1", "2");
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 1", "1, 5", "3, 3", "3, 9"})
  void randomThreadsAreCountedAndCopied(int processes, int wanted) {
    ExperimentReader reader =
        ExperimentReader.text("trap", CollapseTest.TRAP)
            .set("swap.s.size=1GiB")
            .set("processes.p.copies=" + processes);
    Settings settings = new Settings(reader, asked("trap&random=" + wanted), LIMITS);

    assertThat(settings.shown())
        .filteredOn(setting -> setting.key().equals("random"))
        .extracting(Shown::stated)
        .containsExactly(String.valueOf(2 * processes));
    assertThat(
            settings.result().experiment().processes().stream()
                .flatMap(process -> process.tasks().stream()))
        .filteredOn(task -> task.pattern().word().equals("random"))
        .hasSize(wanted);
  }

  @Test
  void theAlgorithmCombinesWithTheCounterAndTheSeed() {
    assertThat(choice("mixed&algorithm=leap&counter=vma&seed=7").command())
        .isEqualTo(
            "faultline run mixed --set readahead=vma --set readahead.algorithm=leap --set seed=7");
  }

  @Test
  void textNeverBecomesASetting() {
    assertThat(
            choice(
                    "mixed&drive=nvme, read = 1s&swappiness=7&seed=2, a=1&algorithm=java.lang.Object")
                .command())
        .isEqualTo("faultline run mixed");
    assertThatThrownBy(() -> choice("mixed&memory=51%")).hasMessageContaining("must be one of");
    assertThat(shown("mixed&memory=51%", "memory").orElseThrow().value()).isEqualTo("100%");
  }

  @Test
  void theCompressorOfASavedExperimentCanBeChangedAgain() {
    String saved = choice("zram-or-zswap&compression=zram with lz4").experiment().render();
    Experiment changed =
        new Settings(
                ExperimentReader.text("saved", saved),
                asked("saved&compression=zram with zstd"),
                LIMITS)
            .result()
            .experiment();
    assertThat(changed.swapAreas())
        .anyMatch(area -> changed.device(area.device()).figures().toString().contains("zstd"));
  }

  @Test
  void theThresholdsOfOomdCanBeSet() {
    ExperimentReader reader =
        ExperimentReader.preset("desktop-and-leak")
            .set("groups.user={ ManagedOOMMemoryPressure = kill, ManagedOOMSwap = kill }");
    String query = "any&oomd-pressure.user=10%&oomd-duration=2s&oomd-swap=50%";
    assertThat(new Settings(reader, asked(query), LIMITS).result().assignments())
        .containsExactly(
            "groups.user.ManagedOOMMemoryPressureLimit=\"10%\"",
            "systemd-oomd.DefaultMemoryPressureDurationSec=\"2s\"",
            "systemd-oomd.SwapUsedLimit=\"50%\"");
  }

  /** Sets every setting, each to one of the values that are offered at first. */
  @Tag("integration")
  @ParameterizedTest
  @MethodSource("bundled")
  void noCombinationIsRefused(String source) {
    Random random = new Random(source.hashCode());
    StringBuilder query = new StringBuilder(source);
    for (Shown setting : shown(source)) {
      assertThat(setting.labels()).doesNotHaveDuplicates().doesNotContain(Setting.OWN);
      String value = setting.values().get(random.nextInt(setting.values().size()));
      query.append('&').append(setting.key()).append('=').append(value);
    }
    assertThat(choice(query.toString()).experiment()).isNotEqualTo(Presets.read(source));
  }

  @Tag("web-settings")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("bundled")
  void everyOfferedValueChangesTheExperiment(String source) {
    ExperimentReader reader = ExperimentReader.preset(source);
    Experiment stated = reader.read();
    for (Shown setting : shown(source)) {
      for (String value : setting.values()) {
        String query = source + "&" + setting.key() + "=" + value;
        boolean unchanged =
            new Settings(reader, asked(query), LIMITS).result().experiment().equals(stated);
        if (unchanged
            && !value.equals(setting.stated())
            && setting.key().matches("(rules|patches)\\..*")) {
          // A rule can need a second change. The panel offers it, and says why it is ignored alone.
          String typed =
              setting.control().equals("switch") ? String.valueOf(value.equals("on")) : value;
          assertThatThrownBy(() -> reader.set(setting.key() + "=" + typed).read(), "%s", query)
              .isInstanceOf(ConfigError.class);
        } else {
          assertThat(unchanged).as(query).isEqualTo(value.equals(setting.stated()));
        }
      }
    }
  }

  @Test
  void aRowOfASuiteTakesRulesAndPatches() {
    assertThat(choice("contention/late-scan").experiment())
        .isEqualTo(SuiteReader.row("contention/late-scan").orElseThrow().read());
    assertThat(
            choice("contention/late-scan&patches.proposed-readahead=on&rules.fault-around=off")
                .command())
        .isEqualTo(
            "faultline run contention/late-scan --set rules.fault-around=false --set patches.proposed-readahead=true");
    assertThat(shown("trap"))
        .extracting(Shown::key)
        .containsAll(KernelRule.all().stream().map(KernelRule::key).toList());
  }

  @Test
  void rulesThatContradictEachOtherAreIgnoredWithTheReason() {
    String query =
        "trap"
            + shown("trap").stream()
                .filter(
                    setting ->
                        setting.key().startsWith("rules.") && setting.key().length() % 2 == 0)
                .map(setting -> "&" + setting.key() + "=" + setting.values().get(0))
                .collect(Collectors.joining());
    assertThat(choice(query).command()).isEqualTo("faultline run trap");
    assertThat(shown(query))
        .filteredOn(setting -> !setting.value().equals(setting.stated()))
        .isNotEmpty()
        .allMatch(setting -> setting.idle().contains(" is ignored: "));
  }

  @Test
  void aLinkWithTheFormerNameOfARuleSetsItsParts() {
    assertThat(
            choice("trap&kernel=7.3&rules.zram-writeback-batch=1&rules.nonfull-clusters-first=off")
                .command())
        .contains(
            "zram-writeback-requests=1",
            "zram-uses-block-zero=false",
            "prefer-nonfull-clusters=false",
            "scan-one-fragmented-cluster=false");
  }

  @Test
  void zipfTasksAreRandomTasks() {
    Draft database = Draft.of(ExperimentReader.of("src/test/resources/cases/claims/db.conf"));
    assertThat(WorkloadSettings.randomTasks(database).stated()).isEqualTo("4");
  }

  @Test
  void aCaptureOffersOnlyWhatItCanPredict(@TempDir Path directory) {
    Path file = new CaptureWriter().shmem(1, 0, 8, 8).write(directory);
    Settings offered =
        new Settings(
            ExperimentReader.of(file.toString()), key -> Optional.empty(), new Limits(1, 100));

    assertThat(offered.shown())
        .extracting(Settings.Shown::key)
        .contains("page-cluster", "drive")
        .noneMatch(key -> key.matches("(memory|watermark|hugepages).*"));
  }

  @Tag("integration")
  @Test
  void theSpreadIsOfferedForADriveWithPercentiles() {
    assertThat(
            choice("trap&drive=sata-ssd&spread=2").experiment().device("nvme0").spread().multiple())
        .isEqualTo(2);
    assertThat(choice("trap&drive=sata-ssd").experiment().device("nvme0").spread().varies())
        .isTrue();
    assertThat(choice("trap&drive=hard-disk&spread=2").command()).doesNotContain("spread");
  }
}
