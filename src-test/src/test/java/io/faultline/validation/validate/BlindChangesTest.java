package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.Typed;
import io.faultline.study.grade.Grade.Level;
import io.faultline.study.grade.TrackRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The program and the manual quote the first result of the blind test of the grades. */
class BlindChangesTest {

  private static final Path SET = Path.of("src/test/resources/recordings/timed/changes");
  private static final Path ACCURACY = Path.of("../docs/accuracy.md");
  private static final Path NOTES = Path.of("src/test/resources/recordings/validation.md");
  private static final Path README = Path.of("../README.md");
  private static final boolean UPDATE = Boolean.getBoolean("faultline.test.update");
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private static JsonNode firstResult() throws IOException {
    return MAPPER.readTree(SET.resolve("first-result.json").toFile());
  }

  private static ChangeTotals totals(JsonNode summary) throws IOException {
    return MAPPER.treeToValue(summary.get("changes"), ChangeTotals.class);
  }

  @Test
  void theGradesQuoteIt() throws IOException {
    assertThat(TrackRecord.BLIND)
        .isEqualTo(
            totals(firstResult()).byGrade().stream()
                .filter(each -> each.level() != Level.NOT_VALIDATED)
                .toList());
  }

  @Test
  void theManualQuotesIt() throws IOException {
    ChangeTotals totals = totals(firstResult());
    for (TrackRecord each : totals.byGrade()) {
      Object[] row = {
        "A %s is %s (%s)"
            .formatted(each.subject(), each.claim(), each.level())
            .replace("A kill is changed", "Only one side has a kill"),
        each.verdicts(),
        each.confirmed(),
        each.contradicted()
      };
      new MarkdownTable(NOTES, "### Settings and kernels", UPDATE).hasRow(row);
    }
    TrackRecord firm = totals.byGrade().get(0);
    for (Path page : List.of(README, ACCURACY)) {
      assertThat(page)
          .content()
          .containsIgnoringWhitespaces(
              firm.confirmed() + " of " + firm.verdicts(),
              totals.largeFirm() + " of the " + totals.large());
    }
    MarkdownTable large = new MarkdownTable(NOTES, "### Large changes", UPDATE);
    large.hasRow("All", totals.large());
    large.hasRow("With a firm verdict", totals.largeFirm());
    large.hasRow(
        "With a firm verdict if the kernel's runs replace the emulated ones",
        totals.largeFirmOnKernel());
    large.hasRow("Hidden by the verdict `unchanged`", totals.largeHidden());
    BlindSets.has("`changes`, first result", firstResult(), UPDATE);
  }

  @Tag("changes")
  @Test
  void todaysModelGivesTheScoresInTheNotesOfTheSet() throws IOException {
    Typed typed = Typed.typed("validate", "--format=json", SET.toString());
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    TrackRecord firm = totals(typed.json().get("summary")).byGrade().get(0);
    assertThat(firm.level()).isEqualTo(Level.FIRM);
    new MarkdownTable(SET.resolve("README.md"), "## Results", UPDATE)
        .hasRow("Current", firm.verdicts(), firm.confirmed(), firm.contradicted());
  }
}
