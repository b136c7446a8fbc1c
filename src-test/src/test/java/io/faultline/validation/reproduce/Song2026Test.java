package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table of refaults by swappiness. */
class Song2026Test {

  private final Song2026 table = new Song2026();

  @Test
  void onlyTheClassicLruAtOneSwappinessIsCalibrated() {
    List<Cell> cells = table.cells(Scale.FULL);
    assertThat(cells).hasSize(42);
    assertThat(ReproductionResult.runsOf(table, Scale.FULL)).hasSize(21);
    assertThat(cells.stream().filter(cell -> cell.role() == Role.CALIBRATED).map(this::name))
        .containsExactly("file refaults, classic 106", "anon refaults, classic 106");
  }

  @Test
  void aScaleReachesEveryCopyOfAProcess() {
    Experiment half = Run.of(table.name()).experiment(new Scale(2));
    assertThat(half.processes())
        .hasSize(20)
        .allSatisfy(process -> assertThat(process.vmas()).anyMatch(vma -> vma.pages() == 75));
  }

  @Tag("published")
  @Test
  void theClassicLruAndThePatchFollowSwappinessAndMglruBarelyDoes() throws InterruptedException {
    Scale scale = new Scale(2);
    List<Cell> ends =
        table.cells(scale).stream()
            .filter(cell -> List.of("1", "200").contains(cell.row()))
            .toList();
    Results<Run, RunResult> outcomes =
        Run.emulate(ends.stream().map(cell -> cell.runs().get(0)).toList(), scale, new Runner());
    Map<String, Double> emulated = new LinkedHashMap<>();
    for (Cell cell : ends) {
      emulated.put(
          name(cell),
          cell.reading().applyAsDouble(List.of(outcomes.only(cell.runs().get(0)).reportOrThrow())));
    }

    assertThat(ratio(emulated, "classic")).isGreaterThan(10);
    assertThat(ratio(emulated, "MGLRU")).isBetween(1.0, 5.0);
    assertThat(ratio(emulated, "patched")).isGreaterThan(10);
  }

  private static double ratio(Map<String, Double> emulated, String lru) {
    String column = "file refaults, " + lru;
    return emulated.getOrDefault(column + " 1", 0.0) / emulated.getOrDefault(column + " 200", 0.0);
  }

  private String name(Cell cell) {
    return cell.column() + " " + cell.row();
  }
}
