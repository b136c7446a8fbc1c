package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Baseline;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import io.faultline.validation.validate.KnownErrors;
import io.faultline.validation.validate.MarkdownTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The published table of the patch that skips readahead for pages in zswap. */
class Ghiti2026Test {

  private static final List<Cell> CELLS = new Ghiti2026().cells(Scale.FULL);

  @Test
  void onlyTheUnpatchedDefaultIsCalibrated() {
    assertThat(CELLS)
        .hasSize(19)
        .allSatisfy(
            cell ->
                assertThat(cell.role() == Role.CALIBRATED)
                    .isEqualTo(cell.row().equals("page-cluster 3")));
  }

  @Test
  void aShortBuildWastesLessWithTheBypassOrASmallerWindow() throws InterruptedException {
    Map<String, Double> table = emulated(1, "builds.make.units=48");

    for (String row : List.of("page-cluster 1", "page-cluster 0", "bypass")) {
      assertThat(table.get("from zswap (GB), " + row))
          .isLessThan(table.get("from zswap (GB), page-cluster 3"));
    }
    assertThat(table.get("read ahead (M pages), bypass"))
        .isPositive()
        .isLessThan(table.get("read ahead (M pages), page-cluster 1"));
    assertThat(table.get("readahead used (%), bypass"))
        .isGreaterThan(table.get("readahead used (%), page-cluster 3"));
  }

  @Tag("ghiti-2026")
  @Test
  void theOrderOfTheTimesAndTheSharesAgreeExceptForTheKnownErrors()
      throws IOException, InterruptedException {
    Map<String, Double> table = emulated(3);
    ToDoubleFunction<String> time =
        row -> Objects.requireNonNull(table.get("build time (s), " + row));

    MarkdownTable manual =
        new MarkdownTable(
            Path.of("src/test/resources/recordings/validation.md"), "### Ghiti", Baseline.UPDATE);
    for (Cell cell : CELLS) {
      manual.hasRow(
          key(cell), cell.published(), String.format(Locale.ROOT, "%.2f", table.get(key(cell))));
    }
    for (String between : List.of("bypass", "page-cluster 1")) {
      assertThat(List.of("page-cluster 0", between, "page-cluster 3"))
          .map(time::applyAsDouble)
          .isSorted();
    }
    try (KnownErrors errors = KnownErrors.of("ghiti-2026")) {
      double change =
          100 * (time.applyAsDouble("bypass") / time.applyAsDouble("page-cluster 1") - 1);
      errors.compare(
          "ghiti-2026, page-cluster 1 to bypass",
          "change of the build time in %",
          100 * (publishedTime("bypass") / publishedTime("page-cluster 1") - 1),
          change,
          change < 0);
      for (Cell cell : CELLS) {
        if (cell.column().equals("readahead used (%)")) {
          double share = Objects.requireNonNull(table.get(key(cell)));
          errors.compare(
              "ghiti-2026, " + cell.row(),
              "readahead used in %",
              cell.published(),
              share,
              Math.abs(share - cell.published()) <= 10);
        }
      }
    }
  }

  private static double publishedTime(String row) {
    return CELLS.stream()
        .filter(cell -> key(cell).equals("build time (s), " + row))
        .findFirst()
        .orElseThrow()
        .published();
  }

  private static Map<String, Double> emulated(int seeds, String... settings)
      throws InterruptedException {
    Map<Cell, List<Run>> runs = new LinkedHashMap<>();
    for (Cell cell : CELLS) {
      runs.put(cell, cell.runs().stream().limit(seeds).map(run -> run.with(settings)).toList());
    }
    Results<Run, RunResult> outcomes =
        Run.emulate(
            runs.values().stream().flatMap(List::stream).distinct().toList(),
            Scale.FULL,
            new Runner());
    Map<String, Double> table = new LinkedHashMap<>();
    runs.forEach(
        (cell, its) ->
            table.put(
                key(cell),
                cell.reading()
                    .applyAsDouble(
                        its.stream().map(run -> outcomes.only(run).reportOrThrow()).toList())));
    return table;
  }

  private static String key(Cell cell) {
    return cell.column() + ", " + cell.row();
  }
}
