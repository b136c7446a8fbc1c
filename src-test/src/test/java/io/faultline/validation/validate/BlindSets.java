package io.faultline.validation.validate;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.study.output.Figures;
import java.io.IOException;
import java.nio.file.Path;

/** The table of the blind sets of times in the validation notes. */
final class BlindSets {

  private BlindSets() {}

  /** Checks or writes the row of a set, from the summary of {@code validate}. */
  static void has(String label, JsonNode summary, boolean update) throws IOException {
    JsonNode ofLong = summary.at("/headline/shareOfLongWithin25Percent");
    new MarkdownTable(
            Path.of("src/test/resources/recordings/validation.md"),
            "### Times in every blind set",
            update)
        .hasRow(
            label,
            summary.get("times"),
            Figures.percent(summary.at("/headline/shareWithin25Percent/value").asDouble()),
            Figures.percent(ofLong.get("value").asDouble()),
            Figures.percent(ofLong.get("perfectModel").asDouble()));
  }
}
