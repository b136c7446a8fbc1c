package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  void theTimesHaveThePublishedOrderAndTheSharesAreWithinTenPoints() throws InterruptedException {
    Map<String, Double> table = emulated(3);

    assertThat(List.of("page-cluster 0", "bypass", "page-cluster 1", "page-cluster 3"))
        .map(row -> table.get("build time (s), " + row))
        .isSorted();
    assertThat(CELLS)
        .filteredOn(cell -> cell.column().equals("readahead used (%)"))
        .hasSize(3)
        .allSatisfy(
            cell -> assertThat(table.get(key(cell))).isCloseTo(cell.published(), within(10.0)));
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
