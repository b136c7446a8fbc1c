package io.faultline.app.sweeps;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import io.faultline.study.output.CsvFile;
import io.faultline.study.output.Version;
import io.faultline.sweep.ModelCounts;
import io.faultline.sweep.results.ThisBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parts that an earlier release started. The axis of their sweep has no effect. */
class MixedModelsTest {

  private static final Path RELEASED = Path.of("src/test/resources/released/resumed");
  private static final String CURRENT = String.valueOf(Version.RESULTS);

  @TempDir private Path out;

  private void stored(String name) throws IOException {
    Files.copy(RELEASED.resolve(name), Files.createDirectories(out.resolve("parts")).resolve(name));
  }

  private Typed part(String part, String... further) {
    Typed typed = tried(part, further);
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return typed;
  }

  private void assertRefused(String part, String oldFile) {
    Typed typed = tried(part);
    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains(oldFile + " has 10 runs of another build", "--repeat-old");
  }

  private Typed tried(String part, String... further) {
    Stream<String> words =
        Stream.of(
            "sweep",
            RELEASED.resolve("resumed.conf").toString(),
            "--out",
            out.toString(),
            "--part",
            part);
    return typed(Stream.concat(words, Stream.of(further)).toArray(String[]::new));
  }

  private List<String> column(String file, String name) {
    List<String> cells = new ArrayList<>();
    new CsvFile(out.resolve(file)).forEach(List.of(name), row -> cells.add(row.text(name)));
    return cells;
  }

  private void assertOneModelAndNoDifference() {
    Typed report = typed("report", out.toString());
    assertThat(report.out()).contains("baseline").doesNotContain("model", "--repeat-old");
    assertThat(column("results.csv", "run.results")).hasSize(20).containsOnly(CURRENT);
    List<String> times = column("results.csv", "slowest");
    assertThat(times.subList(0, 10)).isEqualTo(times.subList(10, 20));
    assertThat(out.resolve("status.json")).content().doesNotContain("mixture");
  }

  @Test
  void anUnfinishedPartOfAnotherBuildIsLeftAsItIsUntilItIsRepeated() throws IOException {
    stored("1-of-1.jsonl");

    assertRefused("1/1", "1-of-1.jsonl");

    assertThat(out.resolve("parts/1-of-1.jsonl"))
        .hasSameBinaryContentAs(RELEASED.resolve("1-of-1.jsonl"));
    assertThat(part("1/1", "--repeat-old").err()).contains("repeating 10 old runs");
    assertOneModelAndNoDifference();
  }

  /** Commit 0fa7fcd7 made the ten runs of the baseline, and release 0.6.0 the others. */
  @Test
  void aMixedPartGetsNoVerdictUntilItsOldRunsAreRepeated() throws IOException {
    Files.copy(
        RELEASED.resolveSibling("0.6.0/mixed/1-of-1.jsonl"),
        Files.createDirectories(out.resolve("parts")).resolve("1-of-1.jsonl"));
    String mixture = "10 runs of an unknown earlier model, 10 runs of model 8";

    assertThat(part("1/1").out()).contains(mixture);

    for (Typed report :
        List.of(
            typed("report", out.toString()),
            typed("report", out.toString(), "--along", "dirty-ratio"))) {
      assertThat(report.exitCode()).isZero();
      assertThat(report.out()).contains(mixture, "--repeat-old", "742 us").doesNotContain("%", "*");
    }
    Typed mail = typed("report", out.toString(), "--format", "mail");
    assertThat(mail.exitCode()).isEqualTo(2);
    assertThat(mail.err()).contains(mixture);
    assertThat(typed("sweep-status", out.toString()).out()).contains(mixture);
    assertThat(out.resolve("status.json")).content().contains(mixture);
    for (String table : List.of("results.csv", "long.csv")) {
      assertThat(column(table, "run.results")).startsWith("").endsWith("8");
      assertThat(column(table, "run.version")).startsWith("0.3.0").endsWith("0.6.0");
    }
    assertThat(Files.readAllLines(out.resolve("runs.jsonl")).get(19)).contains("\"results\":8");

    assertThat(part("1/1", "--repeat-old").err()).contains("repeating 20 old runs");

    assertOneModelAndNoDifference();
  }

  /** Commit 50d9aec2 made the first part. */
  @Test
  void aNewPartJoinsAnOldOneOnlyIfThatIsRepeated() throws IOException {
    stored("1-of-2.jsonl");
    assertRefused("2/2", "1-of-2.jsonl");
    assertThat(out.resolve("parts/2-of-2.jsonl")).doesNotExist();
    part("2/2", "--repeat-old");

    JsonNode status = typed("sweep-status", out.toString(), "--format", "json").json();
    assertThat(status.get("models").findValuesAsText("results")).containsExactly("5", CURRENT);
    Typed report = typed("report", out.toString());
    assertThat(report.exitCode()).isEqualTo(2);
    assertThat(report.err()).contains("runs of different builds", "--repeat-old");

    assertThat(part("2/2", "--repeat-old").err()).contains("no old runs");
    assertThat(part("1/2", "--repeat-old").err()).contains("repeating 10 old runs");
    assertOneModelAndNoDifference();
  }

  @Test
  void anOldPartThatWasCopiedBesideANewOneIsRepeatedToo() throws IOException {
    part("2/2");
    stored("1-of-2.jsonl");

    Typed refused = typed("report", out.toString());
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("--repeat-old");

    part("1/2", "--repeat-old");
    assertOneModelAndNoDifference();
  }

  @Test
  void aTableWithoutModelsIsReportedWithAWarning() {
    Typed report = typed("report", "src/test/resources/released/sweep");

    assertThat(report.out()).contains("baseline");
    assertThat(report.err()).contains("do not state their model", "--repeat-old");
  }

  private void partOfRelease040() throws IOException {
    Files.copy(
        RELEASED.resolveSibling("0.4.0/1-of-2.jsonl"),
        Files.createDirectories(out.resolve("parts")).resolve("1-of-2.jsonl"));
  }

  @Test
  void aFinishedPartOfAnotherBuildStaysAsItIsWithANotice() throws IOException {
    partOfRelease040();

    assertThat(part("1/2").err())
        .contains("10 of 10 runs are already done", "Another build of Faultline made 10");
    assertRefused("2/2", "1-of-2.jsonl");
    part("2/2", "--repeat-old");

    assertThat(part("2/2", "--repeat-old").err()).contains("no old runs");
    assertThat(part("1/2", "--repeat-old").err()).contains("repeating 10 old runs");
    assertThat(typed("report", out.toString()).err()).doesNotContain("Another build");
    assertOneModelAndNoDifference();
  }

  @Test
  void aPartThatAnotherVersionStartedApartIsRepeated() throws IOException {
    part("2/2");
    partOfRelease040();

    assertThat(typed("report", out.toString()).err())
        .contains("different versions", "--repeat-old");
    assertThat(part("2/2", "--repeat-old").err()).contains("no old runs");
    part("1/2", "--repeat-old");
    assertOneModelAndNoDifference();
  }

  @Test
  void storedRunsOfTwoBuildsAreCalledAMixture() {
    assertThat(ThisBuild.notice(List.of(new ModelCounts.Model(8, 3, Map.of("a", 1, "b", 2)))))
        .hasValueSatisfying(text -> assertThat(text).contains("mixes the runs of 2 builds"));
  }
}
