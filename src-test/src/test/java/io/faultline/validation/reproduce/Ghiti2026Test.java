package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Baseline;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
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

  /** The manual states both known errors. This fails if one of them grows or disappears. */
  @Tag("ghiti-2026")
  @Test
  void theOrderOfTheTimesAndTheSharesAgreeExceptForTwoKnownErrors()
      throws IOException, InterruptedException {
    Map<String, Double> table = emulated(3);
    ToDoubleFunction<String> time =
        row -> Objects.requireNonNull(table.get("build time (s), " + row));

    MarkdownTable manual =
        new MarkdownTable(
            Path.of("../docs/reference/zswap-and-zram.md"),
            "### The zswap readahead bypass",
            Baseline.UPDATE);
    for (Cell cell : CELLS) {
      manual.hasRow(
          key(cell), cell.published(), String.format(Locale.ROOT, "%.2f", table.get(key(cell))));
    }
    for (String between : List.of("bypass", "page-cluster 1")) {
      assertThat(List.of("page-cluster 0", between, "page-cluster 3"))
          .map(time::applyAsDouble)
          .isSorted();
    }
    assertThat(time.applyAsDouble("bypass") / time.applyAsDouble("page-cluster 1"))
        .as("known error: the bypass should be faster than page-cluster 1")
        .isBetween(1.0, 1.005);
    assertThat(CELLS)
        .filteredOn(cell -> cell.column().equals("readahead used (%)"))
        .hasSize(3)
        .allSatisfy(
            cell -> {
              double points = Objects.requireNonNull(table.get(key(cell))) - cell.published();
              if (cell.row().equals("page-cluster 1")) {
                assertThat(points)
                    .as("known error: it should be within 10 points")
                    .isBetween(10.0, 10.1);
              } else {
                assertThat(points).isBetween(-10.0, 10.0);
              }
            });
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
