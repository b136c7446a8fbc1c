package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.workload.PastedMachine;
import io.faultline.admin.host.HostDescription;
import io.faultline.admin.snapshot.SystemFiles;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Syntax;
import io.faultline.config.host.LinuxSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A copied tree, pasted text and the recorder agree on each row of the table. */
class LinuxSettingTest {

  private static final ExperimentReader BASE =
      ExperimentReader.text(
          "base",
          """
          kernel = "6.8"
          machine { cpus = 1, memory = 100MiB }
          devices.d { model = sata-ssd, spread = 0 }
          swap.a { device = d, size = 32MiB }
          zswap.enabled = true
          processes.p { vmas.v.pages = 10, tasks.t { vma = v, pattern = sequential } }
          """);

  @TempDir private Path root;

  /** Contents of a file, each with the value that it must give. */
  private static Map<String, String> samples(LinuxSetting setting) {
    return switch (setting.syntax()) {
      case NUMBER, RATIO -> Map.of("7", "7");
      case BYTES -> Map.of("7340032", "7");
      case TRUE_OR_FALSE -> Map.of("true", "true", "false", "false");
      case Y_OR_N -> Map.of("Y", "true", "N", "false");
      case LRU_MASK -> Map.of("0x000f", "mglru", "0x0006", "classic");
      case COMPRESSOR -> Map.of("deflate", "zstd", "lz4", "lz4");
      case ZPOOL -> Map.of("zbud", "zbud", "z3fold", "zbud", "zsmalloc", "zsmalloc");
    };
  }

  private void write(String path, String content) throws IOException {
    Path file = root.resolve(path.substring(1));
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, content + "\n");
  }

  private List<String> inTree(LinuxSetting setting) {
    return HostDescription.read(new SystemFiles(root), 100 * 1024).entries().stream()
        .map(HostDescription.Entry::setting)
        .filter(each -> each.key().equals(setting.key()))
        .map(each -> each.value())
        .toList();
  }

  @ParameterizedTest
  @EnumSource(LinuxSetting.class)
  void aTreeAndAPasteGiveTheSameValue(LinuxSetting setting) throws IOException {
    for (var sample : samples(setting).entrySet()) {
      write(setting.path(), sample.getKey());
      Map<Path, String> texts = Map.of(Path.of("pasted"), setting.path() + ":" + sample.getKey());
      Experiment pasted = PastedMachine.ofTexts(texts, Optional.of(BASE), false).reader().read();

      assertThat(inTree(setting)).containsExactly(sample.getValue());
      assertThat(LinuxSetting.ofKey(setting.key()).orElseThrow().in(pasted))
          .contains(sample.getValue());
    }
  }

  static Stream<LinuxSetting> recorded() {
    return Stream.of(LinuxSetting.values())
        .filter(each -> each.syntax() != Syntax.BYTES && !GuestSettings.NOT_WRITTEN.contains(each));
  }

  @ParameterizedTest
  @MethodSource("recorded")
  void whatTheRecorderWritesReadsBack(LinuxSetting setting) throws IOException {
    for (String value : samples(setting).values()) {
      Files.deleteIfExists(root.resolve(setting.path().substring(1)));
      for (String line : script(BASE.set(setting.assignment(value)).read())) {
        String[] words =
            line.replace("$vm", "/proc/sys/vm")
                .replace("$zswap", "/sys/module/zswap/parameters")
                .split(" ", -1);
        if (words[1].equals(setting.path())) {
          write(words[1], words[2]);
        }
      }
      assertThat(inTree(setting)).containsExactly(value);
    }
  }

  @Test
  void theGuestEnablesZswapLastAndToleratesFilesThatSomeKernelsLack() {
    assertThat(script(BASE.read()))
        .map(line -> line.substring(0, line.lastIndexOf(' ')))
        .startsWith(
            "offer /sys/kernel/mm/lru_gen/enabled",
            "put /sys/kernel/mm/swap/vma_ra_enabled",
            "put $vm/page-cluster",
            "put $vm/swappiness",
            "put $vm/watermark_scale_factor",
            "put $vm/dirty_background_ratio",
            "put $vm/dirty_ratio")
        .containsSequence(
            "offer $zswap/zpool",
            "put $zswap/compressor",
            "put $zswap/max_pool_percent",
            "put $zswap/accept_threshold_percent",
            "offer $zswap/shrinker_enabled",
            "offer $zswap/same_filled_pages_enabled",
            "put $zswap/enabled");
  }

  private static List<String> script(Experiment experiment) {
    return GuestSettings.of(experiment, new GuestDrives(experiment));
  }
}
