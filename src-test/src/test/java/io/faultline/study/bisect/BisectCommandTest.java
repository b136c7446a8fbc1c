package io.faultline.study.bisect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BisectCommandTest {

  private static final String RECORDED = "src/test/resources/recordings/timed/";
  private static final String KILL = RECORDED + "classic-lru/empty-inactive/experiment.conf";
  private static final String SWAPOFF =
      "swapoff-2025 --set processes.p.vmas.v.pages=512 --seeds 3 ";

  private static Typed bisect(String arguments) {
    return Typed.typed(("bisect " + arguments).split(" +", -1));
  }

  /**
   * The guide has the fourth known regression, with holes.conf. The pressure has a second cause,
   * because MGLRU marks fewer pages as workingset since 6.14. The recording shows that too.
   */
  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    SWAPOFF + "--good 6.12 --bad 7.3 --metric devices.disk.readRequests, f28124617f34, 6.18",
    RECORDED
        + "zram-pressure/experiment.conf --good 6.12 --bad 7.3 --metric pressure --seeds 3, dda8fb68b590 4d5d14a01e2c, 7.3",
    KILL + " --good 6.1 --bad 6.12, 90a6f2a8f442, 6.12"
  })
  void aKnownRegressionGetsItsCommit(String arguments, String commits, String release) {
    JsonNode answer = bisect(arguments + " --format json").json();

    assertThat(answer.at("/verdict").asText()).isEqualTo("explained");
    assertThat(answer.at("/causes").findValuesAsText("commit"))
        .containsExactly(commits.split(" ", -1));
    assertThat(answer.at("/causes/0/release").asText()).isEqualTo(release);
  }

  @ParameterizedTest
  @CsvSource({
    "4x, explained",
    "+10%, not reproduced",
    "0.25x, not reproduced",
    "kill, not reproduced"
  })
  void aCommitIsBlamedOnlyForWhatTheUserSaw(String symptom, String verdict) {
    JsonNode answer =
        bisect(SWAPOFF + "--good 6.17 --bad 6.18 --format json --symptom " + symptom).json();

    assertThat(answer.at("/verdict").asText()).isEqualTo(verdict);
    assertThat(answer.at("/causes").isEmpty()).isEqualTo(verdict.equals("not reproduced"));
  }

  @Test
  void aMissedSymptomSaysHowTheEmulationDiffers() {
    assertThat(bisect(SWAPOFF + "--good 6.17 --bad 6.18 --symptom +10%").out())
        .contains("your direction, but another size", "--symptom 'swapoffs.s.elapsedNanos up'");
  }

  @Tag("integration")
  @Test
  void aVendorsBackportOfMglruHasItsBugs() {
    assertThat(
            bisect(
                    "../docs/samples/dd.conf --scale 16 --seeds 2 --symptom kill --good 5.14.0-284.el9 --bad 5.14.0-503.el9,rules.mglru=true,machine.lru=mglru")
                .out())
        .contains("the vendor's changes were not compared", "14aa8b2d5c2e");
  }

  @Test
  void withoutASymptomTheAnswerSaysThatItChoseOne() {
    assertThat(bisect(SWAPOFF + "--good 6.17 --bad 6.18").out())
        .contains("bisect chose this difference", "may not be the one that you saw");
  }

  @Tag("integration")
  @Test
  void aKillInPlaceOfASlowdownDoesNotReproduceIt() {
    assertThat(bisect(KILL + " --good 6.1 --bad 6.12 --seeds 2 --symptom 2x").out())
        .contains("not reproduced", "use --symptom kill", "a process was killed in 2 of 2 runs");
  }

  @Tag("integration")
  @Test
  void aSettingIsBlamedLikeACommit() {
    JsonNode answer =
        bisect(SWAPOFF + "--good 6.1 --bad 6.12,machine.lru=mglru,vm.page-cluster=0 --format json")
            .json();

    assertThat(answer.at("/causes")).hasSize(1);
    assertThat(answer.at("/causes/0/commit").isNull()).isTrue();
    assertThat(answer.at("/reverted/settings/0").asText()).isEqualTo("vm.page-cluster=3");
    assertThat(answer.at("/recordCommand").toString()).contains("vm.page-cluster=0");
    assertThat(answer.at("/recordObstacle").isNull()).isTrue();
  }

  @Tag("integration")
  @Test
  void aScaledAnswerIsCheckedAtASecondSize() {
    JsonNode answer = bisect(SWAPOFF + "--good 6.17 --bad 6.18 --scale 2 --format json").json();

    assertThat(answer.at("/verdict").asText()).isEqualTo("explained");
    assertThat(answer.at("/scale").asInt()).isEqualTo(2);
    assertThat(answer.at("/secondSize/reverted/passed").asBoolean()).isTrue();
    assertThat(answer.at("/secondSize/bad/mean").asDouble() / answer.at("/bad/mean").asDouble())
        .isBetween(0.85, 1.15);
  }

  /** The bursts of a cloud disk are not scaled, so only the smaller size is limited by latency. */
  @Tag("integration")
  @Test
  void aCauseThatHoldsOnlyAtTheSmallerSizeIsNotBlamed(@TempDir Path directory) throws IOException {
    Path workload =
        Files.writeString(
            directory.resolve("burst.conf"),
            """
            devices.d { model = cloud-disk, read-iops = 1000, burst = 300ms, read = 200us }
            swap.s { device = d, size = 16MiB }
            vm.page-cluster = 0
            processes.p { vmas.v { pages = 1024, populate = true }, tasks.t { vma = v, pattern = sequential, start = 4s } }
            """);

    assertThat(
            bisect(workload + " --good 6.8 --bad 6.8,devices.d.read=400us --scale 4 --seeds 3")
                .out())
        .contains(
            "do not hold at a larger size",
            "had found: The setting devices.d.read",
            "use --scale 1")
        .doesNotContain("explains");
  }

  @Test
  void aGainOnAnOlderKernelIsARevert() {
    assertThat(bisect(SWAPOFF + "--good 7.3 --bad 6.12").out())
        .contains(
            "explains this gain",
            "Revert of f28124617f34",
            "--set rules.swapoff-variant=lookup-correct");
  }

  @Test
  void thePrintedSettingsRepeatACheck() {
    JsonNode answer =
        bisect(SWAPOFF + "--good 6.12 --bad 7.3 --metric swap_ra_hit --format json").json();
    String run =
        "run swapoff-2025 --set processes.p.vmas.v.pages=512 --format json --set kernel=7.3 --set ";

    assertThat(
            Typed.typed((run + answer.at("/reverted/settings/0").asText()).split(" ", -1))
                .json()
                .at("/vmstat/swap_ra_hit")
                .asDouble())
        .isPositive()
        .isEqualTo(answer.at("/reverted/result/mean").asDouble());
  }

  @Test
  void aRuleOfTheExperimentHoldsForBothKernels() {
    Typed typed =
        bisect(SWAPOFF + "--good 6.17 --bad 6.18 --set rules.swapoff-variant=lookup-correct");

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out())
        .contains(
            "no significant difference", "only the changes that Faultline models", "cannot record")
        .doesNotContain("f28124617f34", "faultline record");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--good 6.12 --bad 7.3,rules.zswap=false",
        "--good 6.12,rules.zswap=false --bad 7.3",
        "--good 7.3 --bad 3.6"
      })
  void aMissingFeatureIsBlamedInsteadOfItsDetails(String kernels) {
    JsonNode answer =
        bisect(SWAPOFF + kernels + " --set zswap.enabled=true --metric pswpin --format json")
            .json();

    assertThat(answer.at("/causes").findValuesAsText("title")).containsExactly("zswap: add to mm/");
    assertThat(answer.at("/notes")).isEmpty();
  }

  @Test
  void aTraceIsAWorkload(@TempDir Path directory) throws IOException {
    Random random = new Random(1);
    Path trace =
        Files.writeString(
            directory.resolve("random.csv"),
            random
                .ints(4000, 0, 1000)
                .mapToObj(page -> "W," + page + "\n")
                .collect(Collectors.joining("", "op,page\n", "")));

    assertThat(bisect(trace + " --good 3.13 --bad 3.15 --metric pswpin").out())
        .contains("579f82901f6f", "measured workload");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mixed --good 2.6 --bad 7.3 | --good must be a kernel version from 3.6",
        "mixed --good 6.12 --bad 7.3,seed=2 | both sides run the same seeds",
        "mixed --good 6.12 --bad 7.3,mglru | 'mglru' is not KEY=VALUE",
        "mixed --good 6.12 --bad 7.3 --symptom pswpinn+50% | --symptom pswpinn: unknown metric",
        "mixed --good 6.12 --bad 7.3 --scale 0 | at least 1",
        "mixed --good 5.4,machine.lru=mglru --bad 7.3 | 6.1",
        SWAPOFF
            + "--good 6.5 --bad 6.6 --metric pgsteal_proactive | only newer kernels have that counter",
        "mixed --good 6.12 --bad 7.3,rules.zero-mapp=no | did you mean zero-map",
        "mixed --good 5.4 --bad 5.15 --set machine.lru=mglru | 6.1",
        "mixed --good 6.12 --bad 7.3 --metric pswpinn | did you mean pswpin",
        "mixed --good 6.12 --bad 7.3 --metric tasks.* | without a wildcard",
        "mixed --good 6.12 --bad 7.3 --seeds 1 | use 2 or more",
        "standard --good 6.12 --bad 7.3 | one workload",
        KILL + " --good 6.1 --bad 6.12 --seeds 2 --metric slowest | bisect that with --metric kills"
      })
  void wrongInputIsRefusedWithItsReason(String arguments, String reason) {
    Typed typed = bisect(arguments);

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains(reason);
    assertThat(typed.out()).isEmpty();
  }

  @Tag("integration")
  @Test
  void twoStableUpdatesOfOneReleaseGetNoRecordCommand() {
    String arguments = SWAPOFF + "--good 6.12.10 --bad 6.12.48";

    assertThat(bisect(arguments).out())
        .contains("Linux 6.12.48", "There is no ready command")
        .doesNotContain("faultline record ");
    assertThat(bisect(arguments + " --format json").json().at("/recordObstacle").asText())
        .contains("instead of 6.12.10");
  }
}
