package io.faultline.validation.reproduce;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The published tables on large folios: the allocator test, and zswap. */
class LargeFolioTablesTest {

  private static final String EARLY = "round [123]";
  private static final List<Cell> ROUNDS = new Li2024().cells(Scale.FULL);

  @Test
  void singlePagesFragmentTheSlotsInTheSecondRound() throws InterruptedException {
    areWithinTenPoints(
        ROUNDS.stream()
            .filter(cell -> cell.row().equals("round 2") && cell.column().equals("lists by order"))
            .toList());
  }

  @Tag("large-folios")
  @Test
  void theFirstRoundsOfTheAllocatorTestAreWithinTenPoints() throws InterruptedException {
    areWithinTenPoints(ROUNDS.stream().filter(cell -> cell.row().matches(EARLY)).toList());
  }

  @Tag("large-folios")
  @Test
  void theLaterRoundsOfTheAllocatorTestAreWithinTenPoints() throws InterruptedException {
    areWithinTenPoints(ROUNDS.stream().filter(cell -> !cell.row().matches(EARLY)).toList());
  }

  private static void areWithinTenPoints(List<Cell> cells) throws InterruptedException {
    Results<Run, RunResult> outcomes =
        Run.emulate(
            cells.stream().flatMap(cell -> cell.runs().stream()).toList(),
            Scale.FULL,
            new Runner());
    assertThat(cells)
        .isNotEmpty()
        .allSatisfy(
            cell ->
                assertThat(
                        cell.reading()
                            .applyAsDouble(
                                cell.runs().stream()
                                    .map(run -> outcomes.only(run).reportOrThrow())
                                    .toList()))
                    .as("%s, %s", cell.column(), cell.row())
                    .isCloseTo(cell.published(), within(10.0)));
  }

  @Test
  void theAllocatorTestIsNotScaled() {
    Typed typed = typed("reproduce", "li-2024", "--scale", "4");

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("leave out --scale");
  }

  @Tag("integration")
  @Test
  void zswapTakesMorePagesThanTheSsdAndLessTime() {
    Typed typed = typed("reproduce", "sridhar-2024", "--format", "json");

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    Map<String, Double> seconds = new LinkedHashMap<>();
    for (JsonNode cell : typed.json().get("cells")) {
      String column = cell.get("column").asText();
      if (column.startsWith("elapsed")) {
        seconds.put(cell.get("row").asText(), cell.get("emulated").asDouble());
      } else if (column.contains("swpout")) {
        assertThat(cell.get("emulated").asDouble())
            .as(cell.toString())
            .isCloseTo(cell.get("published").asDouble(), withinPercentage(10));
      }
    }
    assertThat(List.of("stored whole", "split first", "sent to the SSD"))
        .map(seconds::get)
        .isSorted();
  }
}
