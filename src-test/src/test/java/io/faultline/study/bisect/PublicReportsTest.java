package io.faultline.study.bisect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Baseline;
import io.faultline.app.Typed;
import io.faultline.study.output.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bisects the workloads of public reports, given their symptoms, and keeps the answers. */
@Tag("public-reports")
class PublicReportsTest {

  private static final Path SETS = Path.of("src/test/resources/cases/public-reports");

  @Test
  void noReportOfTheDevelopmentSetGetsAWrongCommit() throws IOException {
    assertThat(outcomes("development")).hasSize(12).doesNotContain("wrong", "refused");
  }

  @Test
  void atMostOneReportOfTheBlindSetGetsAWrongCommit() throws IOException {
    assertThat(outcomes("blind")).hasSize(15).filteredOn("wrong"::equals).hasSizeLessThan(2);
  }

  @Test
  void killsAtTheLargerSizeDoNotClearACommit() {
    JsonNode answer = folioBuild("--format=json").json();

    assertThat(answer.at("/causes/0/commit").asText()).isEqualTo("242d12c98174");
    assertThat(answer.at("/secondSize/bad/runsWithKill").asInt()).isPositive();
  }

  @Test
  void threeSeedsWithAKillCannotDecide() {
    assertThat(folioBuild("--seeds=3").out())
        .contains("3 seeds cannot decide", "--seeds 10", "At that size, a process was killed")
        .doesNotContain("not reproduced");
  }

  private static Typed folioBuild(String option) {
    String file = SETS.resolve("development/folio-build.conf").toString();
    return Typed.typed(
        "bisect", file, "--good=6.11", "--bad=6.12", "--symptom=pswpin 2.75x", option);
  }

  private static List<String> outcomes(String name) throws IOException {
    Path set = SETS.resolve(name);
    List<String> outcomes = new ArrayList<>();
    StringBuilder table =
        new StringBuilder("case\toutcome\tverdict\temulated change\tblamed or listed\n");
    for (String line : Files.readAllLines(set.resolve("reports.tsv")).stream().skip(1).toList()) {
      String[] report = line.split("\t", -1);
      List<String> row = answer(set, report);
      outcomes.add(row.get(0));
      table.append(report[0]).append('\t').append(String.join("\t", row)).append('\n');
    }
    if (Baseline.UPDATE) {
      Files.writeString(set.resolve("results.tsv"), table);
    }
    assertThat(set.resolve("results.tsv")).hasContent(table.toString());
    return outcomes;
  }

  private static List<String> answer(Path set, String[] report) {
    Typed typed =
        Typed.typed(
            "bisect",
            set.resolve(report[0] + ".conf").toString(),
            "--good=" + report[1],
            "--bad=" + report[2],
            "--symptom=" + report[3],
            "--format=json");
    if (typed.exitCode() != 0) {
      return List.of("refused", typed.err().strip().replaceFirst("(?s).*\n", ""), "-", "-");
    }
    JsonNode answer = typed.json();
    boolean blames = !answer.at("/causes").isEmpty();
    JsonNode given = answer.at(blames ? "/causes" : "/candidates");
    boolean right =
        Stream.of("commit", "cause", "hash")
            .flatMap(key -> given.findValuesAsText(key).stream())
            .anyMatch(List.of(report[4].split(" ", -1))::contains);
    JsonNode change = answer.at("/difference/change");
    return List.of(
        blames ? (right ? "named" : "wrong") : (right ? "listed" : "no cause"),
        answer.at("/verdict").asText(),
        change.isNumber() ? Figures.change(change.asDouble()) : "-",
        given.isEmpty() ? "-" : String.join(" ", given.findValuesAsText("commit")));
  }
}
