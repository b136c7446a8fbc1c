package io.faultline.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.lab.Comparison;
import io.faultline.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command gives one change the same grade. */
@Tag("integration")
class GradedCommandsTest {

  private static final String TWO = "src/test/resources/baseline/inputs/two.conf";

  private static String printed(String command) {
    Typed typed = Typed.typed(command.replace("TWO", TWO).split(" ", -1));
    assertThat(typed.out()).as(typed.err()).isNotEmpty();
    return typed.out();
  }

  private static JsonNode json(String command) throws IOException {
    return new ObjectMapper().readTree(printed(command + " --format json"));
  }

  @Test
  void aSweepTellsAnImpossibleCombinationFromItsNeighbors(@TempDir Path scratch)
      throws IOException {
    Path sweep =
        Files.writeString(
            scratch.resolve("sweep.conf"),
            """
            experiment = "%s", seeds = 2
            axes { devices.ssd.model = [nvme, virtio-blk], readahead = [cluster, vma] }
            """
                .formatted(Path.of(TWO).toAbsolutePath()));
    Path swept = scratch.resolve("swept");
    assertThat(Typed.typed("sweep", sweep.toString(), "--cores=1", "--out=" + swept).exitCode())
        .isZero();
    assertThat(printed("report " + swept + " --along readahead --metric slowest"))
        .containsPattern("nvme +vma .* tentative")
        .containsPattern("virtio-blk +vma .* not validated")
        .contains("devices.NAME.rotational=false");
  }

  @Test
  void aSweepKnowsWhichOfItsPoliciesTheTestOfReadaheadCovers(@TempDir Path scratch)
      throws IOException {
    Path sweep =
        Files.writeString(
            scratch.resolve("sweep.conf"),
            """
            experiment = "%s", seeds = 2
            axes { devices.ssd.spread = [0, 1], vm.page-cluster = [3, 6], readahead.scope = [vma, task] }
            """
                .formatted(Path.of(TWO).toAbsolutePath()));
    Path swept = scratch.resolve("swept");
    assertThat(Typed.typed("sweep", sweep.toString(), "--cores=1", "--out=" + swept).exitCode())
        .isZero();
    assertThat(printed("report " + swept + " --along readahead.scope --metric slowest"))
        .containsPattern("(?m)^ 0 +task +3 .* not validated")
        .containsPattern("(?m)^ 1 +task +3 .* tentative")
        .containsPattern("(?m)^ 1 +task +6 .* not validated");
    assertThat(printed("report " + swept + " --along devices.ssd.spread --metric slowest"))
        .containsPattern("(?m)^ 1 +task +3 .* not validated")
        .contains("needs sides that differ only in readahead");
  }

  @Test
  void validateSaysWhenItsKernelIsNotThePlainVersion() {
    assertThat(Typed.typed("compare", TWO, "--seeds=2", "--vary", "kernel=6.12,7.3").err())
        .isEmpty();
    assertThat(printed("validate src/test/resources/recordings/timed/zram-pressure --seeds 2"))
        .contains("rules.drives-take-free-clusters=false", "7.3.11", "kernel=7.3.4");
  }

  @ParameterizedTest
  @CsvSource({
    "machine.page-cluster, 3, 0, 0, 5, firm",
    "machine.page-cluster, 3, 0, 0, 3, tentative",
    "readahead.algorithm, none, fixed, 0, 5, not validated",
    "readahead.algorithm, none, fixed, 1, 15, firm",
    "vm.page-cluster, 0, 5, 1, 5, firm",
    "vm.page-cluster, 0, 6, 1, 5, firm"
  })
  void allCommandsAgree(
      String key,
      String before,
      String after,
      int spread,
      int seeds,
      String level,
      @TempDir Path scratch)
      throws Exception {
    Path two =
        Files.writeString(
            scratch.resolve("two.conf"),
            Files.readString(Path.of(TWO)) + "devices.ssd.spread = " + spread);
    String common = " %s --metric slowest --seeds %s".formatted(two, seeds);
    String varied = "%s=%s,%s".formatted(key, before, after);
    JsonNode grade =
        json("compare" + common + " --vary " + varied)
            .at("/metrics/0/combinations/1/difference/grade");
    assertThat(grade.path("level").asText()).isEqualTo(level);
    Path sweep =
        Files.writeString(
            scratch.resolve("sweep.conf"),
            "experiment = \"%s\", seeds = %s, axes.%s = [%s, %s]"
                .formatted(two, seeds, key, before, after));
    Path swept = scratch.resolve("swept");
    assertThat(
            Typed.typed("sweep", sweep.toString(), "--cores", "1", "--out", swept.toString())
                .exitCode())
        .isZero();
    Map<String, String> places =
        Map.of(
            "compare%1$s --base %2$s=%3$s --patched %2$s=%4$s"
                .formatted(common, key, before, after),
            "/rows/0/grade",
            "bisect%1$s --good 6.12,%2$s=%3$s --bad 6.12,%2$s=%4$s"
                .formatted(common, key, before, after),
            "/grade",
            "curve%1$s --x machine.swappiness=60,61 --line a:%2$s=%3$s --line b:%2$s=%4$s"
                .formatted(common, key, before, after),
            "/lines/1/points/0/difference/grade",
            "report " + swept + " --metric slowest",
            "/rows/0/grade");
    for (Map.Entry<String, String> each : places.entrySet()) {
      assertThat(json(each.getKey()).at(each.getValue())).as(each.getKey()).isEqualTo(grade);
      assertThat(printed(each.getKey()))
          .contains(grade.path("explanation").asText())
          .doesNotContain("model error");
    }
    List<Comparison.Row> rows =
        new Lab(1)
            .open(two.toString())
            .vary(key, before, after)
            .seeds(seeds)
            .compare("slowest")
            .rows("slowest");
    assertThat(rows.get(0).grade()).isEmpty();
    assertThat(rows.get(1).grade()).contains(level);
    assertThat(rows.get(1).gradeExplanation()).contains(grade.path("explanation").asText());

    Files.delete(swept.resolve("status.json"));
    assertThat(printed("report " + swept + " --metric slowest"))
        .contains("Not validated", "need a new sweep");
  }

  @Test
  void aReportSeesKillsThatItWasNotAskedFor(@TempDir Path sweep) throws IOException {
    Files.writeString(
        sweep.resolve("results.csv"),
        """
        run.point,x,run.seed,run.interleaving,run.error,slowest,kills
        0,a,1,fifo,,100,0
        1,a,2,fifo,,100,0
        2,a,3,fifo,,,1
        3,b,1,fifo,,200,0
        4,b,2,fifo,,200,0
        5,b,3,fifo,,200,0
        """);
    assertThat(printed("report " + sweep + " --metric slowest"))
        .contains("avoids OOM kill")
        .doesNotContain("+100.0 %");

    Files.writeString(
        sweep.resolve("results.csv"),
        "run.seed,x,run.point,run.interleaving,run.error,slowest\n1,a,0,fifo,,1\n");
    assertThat(Typed.typed("report", sweep.toString()).err()).contains("renamed or reordered");
  }

  @Test
  void aKillOnOneSideIsTentative() throws IOException {
    JsonNode row = json("compare TWO --patched groups.g.swap-max=0 --seeds 5").at("/rows/0");
    assertThat(row.at("/result").asText()).isEqualTo("OOM kill");
    assertThat(row.at("/grade/level").asText()).isEqualTo("tentative");
  }

  @Test
  void theColumnOfGradesMovesNoOtherColumn() {
    assertThat(
            printed("compare TWO --patched vm.page-cluster=0 --seeds 5 --metric time --format csv")
                .lines())
        .satisfiesExactly(
            header -> assertThat(header).endsWith("note,version,format,grade"),
            row -> assertThat(row).endsWith(",firm"));
  }
}
