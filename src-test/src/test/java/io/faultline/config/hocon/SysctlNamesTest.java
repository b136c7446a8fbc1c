package io.faultline.config.hocon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys by the names that they have on Linux. */
class SysctlNamesTest {

  private static final ExperimentReader MIXED = ExperimentReader.of("mixed").set("kernel=\"6.8\"");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "vm.page-cluster=0, machine.page-cluster=0",
    "vm.page_cluster=1, machine.page-cluster=1",
    "vm.swappiness=10, machine.swappiness=10",
    "vm.min_free_kbytes=2048, machine.min-free-kbytes=2048",
    "vm.watermark-scale-factor=50, machine.watermark-scale-factor=50",
    "vma_ra_enabled=0, machine.vma-ra-enabled=false",
    "zswap.max_pool_percent=1, zswap.max-pool-percent=1",
    "zswap.enabled=1, zswap.enabled=true",
    "zswap.enabled=N, zswap.enabled=false",
    "zswap.shrinker_enabled=Y, zswap.shrinker-enabled=true"
  })
  void bothNamesGiveTheSameExperiment(String ofLinux, String own) {
    assertThat(MIXED.set(ofLinux).read().render()).isEqualTo(MIXED.set(own).read().render());
  }

  @ParameterizedTest
  @CsvSource({"vm.swappiness=1, machine.swappiness=2", "machine.swappiness=1, vm.swappiness=2"})
  void theLaterWinsInEitherSpelling(String earlier, String later) throws IOException {
    String text = Presets.text("mixed") + "\n" + earlier + "\n";
    Path base = Files.writeString(directory.resolve("base.conf"), text);
    Path over =
        Files.writeString(directory.resolve("over.conf"), "include \"base.conf\"\n" + later);

    assertThat(
            List.of(
                MIXED.set(earlier).set(later),
                ExperimentReader.file(base).set(later),
                ExperimentReader.file(over),
                ExperimentReader.text("both", text + later)))
        .allSatisfy(reader -> assertThat(reader.read().machine().swappiness()).isEqualTo(2));
  }

  @Test
  void whatIsWrongIsSaidInOneLineWithWhatWasTyped() {
    assertThatThrownBy(() -> MIXED.set("vm.swapiness=1").read())
        .hasMessage(
            "--set vm.swapiness=1: unknown key vm.swapiness; the nearest known key is vm.swappiness");
    assertThatThrownBy(() -> MIXED.set("vm.overcommit_memory=1").read())
        .hasMessageContaining("; the emulated sysctls are vm.page-cluster, ")
        .hasMessageNotContaining("\n");
    assertThatThrownBy(() -> MIXED.set("vm.swappiness=999").read())
        .hasMessageStartingWith("--set vm.swappiness=999: ");
    assertThatThrownBy(() -> ExperimentReader.text("both", "vm.swappiness=1, machine.swappiness=2"))
        .hasMessageEndingWith("remove one of them");
  }
}
