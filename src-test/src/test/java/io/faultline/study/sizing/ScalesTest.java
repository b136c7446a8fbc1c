package io.faultline.study.sizing;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.Typed;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.study.metrics.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScalesTest {

  private static final String LAPTOP = "src/test/resources/cases/scaling/laptop.conf";

  private static final String SMALL =
      """
      groups.g.memory-max = 8MiB
      devices.d { model = nvme, spread = 0 }
      swap.a { device = d, size = 64MiB }
      processes.p { group = g, vmas.v.pages = 4096, tasks.t { vma = v, pattern = sequential } }
      """;

  @TempDir private Path directory;

  private static Scales automatic(String experiment, String... settings) {
    ExperimentReader reader = ExperimentReader.of(experiment);
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    return Scales.automatic(List.of(reader.read()));
  }

  private Typed curve(String options) throws IOException {
    Path file = Files.writeString(directory.resolve("small.conf"), SMALL);
    return typed(
        ("curve " + file + " --x vm.page-cluster=0,3 --seeds 2 " + options).split(" ", -1));
  }

  @Tag("long-checks")
  @Test
  void aScaledCurveAndScaledAdviceWarnOfTheZswapShrinker() throws IOException {
    String shrinker = "--set=kernel=6.12 --set=zswap.shrinker-enabled=true";

    assertThat(curve(shrinker + " --scale 1").err()).doesNotContain("shrinker");
    assertThat(curve(shrinker + " --scale 4").err()).containsOnlyOnce("shrinker's batch");
    assertThat(
            typed(
                    ("advise " + directory + "/small.conf --scale=8 --seeds=2 " + shrinker)
                        .split(" ", -1))
                .err())
        .containsOnlyOnce("shrinker's batch");
  }

  @Test
  void theBundledScenariosAreNotScaled() {
    assertThat(Presets.QUESTIONS).allMatch(name -> automatic(name).isFull());
  }

  @Test
  void aLargeWorkloadKeepsAtLeast64MiB() {
    assertThat(automatic(LAPTOP)).isEqualTo(new Scales(128, 32));
  }

  @Test
  void onlyALimitThatBindsLowersTheScale() {
    String group = "groups.g.memory-max=128MiB";
    assertThat(automatic(LAPTOP, group).search()).isEqualTo(128);
    assertThat(automatic(LAPTOP, group, "processes.browser.group=g").search()).isEqualTo(8);
  }

  @Test
  void largeFoliosKeepEnoughMemoryAndSwapClusters() {
    String huge = "machine.hugepages.2048kB=always";
    assertThat(automatic(LAPTOP, huge).search()).isBetween(4, 32);
    assertThat(automatic(LAPTOP, "machine.hugepages.2048kB=madvise").search()).isEqualTo(128);
    assertThat(automatic(LAPTOP, huge, "groups.g.memory-max=512MiB", "processes.browser.group=g"))
        .isEqualTo(Scales.FULL);
    assertThat(automatic(LAPTOP, huge, "swap.a.size=64MiB")).isEqualTo(Scales.FULL);
  }

  @Test
  void aScaleThatLeavesFewFoliosGetsAWarning() throws IOException {
    assertThat(curve("--scale 4 --set machine.hugepages.2048kB=always").err())
        .contains("large folios and swap clusters are not scaled; use --scale 1");
  }

  @Test
  void systemdOomdNeedsTheFullSize() {
    assertThat(automatic(LAPTOP, "systemd-oomd.ManagedOOMSwap=kill")).isEqualTo(Scales.FULL);
  }

  @Tag("integration")
  @Test
  void aScaledCurveGivesFullSizeValuesAndItsError() throws IOException {
    JsonNode full = new ObjectMapper().readTree(curve("--format json").out());
    JsonNode scaled = new ObjectMapper().readTree(curve("--scale 4 --format json").out());

    String first = "/lines/0/points/0/average";
    assertThat(full.has("scale")).isFalse();
    assertThat(scaled.at(first).doubleValue())
        .isCloseTo(full.at(first).doubleValue(), withinPercentage(5));
    assertThat(scaled.at("/scale/points/0/confirmation").doubleValue())
        .isEqualTo(full.at(first).doubleValue());
    assertThat(scaled.at("/scale/error").doubleValue()).isPositive();
  }

  @Tag("integration")
  @Test
  void theCsvFilesNameTheScale() throws IOException {
    String compare = "compare " + directory.resolve("small.conf") + " --seeds 2 ";
    String patched = compare + "--patched vm.page-cluster=0 --format csv";
    curve("--scale 4 --out " + directory.resolve("curve"));
    typed(
        (compare + "--vary vm.page-cluster=0,3 --scale 4 --out " + directory.resolve("vary"))
            .split(" ", -1));
    Typed table =
        typed((patched + " --scale 4 --out " + directory.resolve("patch")).split(" ", -1));

    for (String file :
        List.of(
            "curve/curve", "curve/long", "vary/runs", "vary/long", "patch/table", "patch/runs")) {
      List<String> lines = Files.readAllLines(directory.resolve(file + ".csv"));
      assertThat(lines.get(0)).as(file).endsWith(",run.scale").containsOnlyOnce("run.scale");
      assertThat(lines.stream().skip(1)).as(file).isNotEmpty().allMatch(row -> row.endsWith(",4"));
    }
    assertThat(directory.resolve("patch/table.csv")).hasContent(table.out());
    assertThat(typed(patched.split(" ", -1)).out()).contains("pswpin").doesNotContain("run.scale");
  }

  @Test
  void theMessageOfAKillNamesTheScale() {
    Reading killed = Reading.stored(1, "fifo", Map.of(), "out of memory at 1 MiB");

    assertThat(Extrapolation.toFullSize(killed, 1)).isEqualTo(killed);
    assertThat(Extrapolation.toFullSize(killed, 8))
        .extracting(Reading::killed, Reading::failure)
        .containsExactly(true, "out of memory at 1 MiB; the run was emulated at 1/8 of the size");
  }

  @Test
  void aScaleThatCannotWorkIsRefused() throws IOException {
    assertThat(curve("--scale 0").err()).contains("--scale must be at least 1, not 0");
    assertThat(curve("--scale 9").err()).contains("--scale must be at most 8, not 9");
    assertThat(curve("--scale 2 --metric ledger.stolenWindowPages").err())
        .contains("--scale must be 1, because");
  }
}
