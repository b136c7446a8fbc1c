package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The published builds, at a fraction of their size. */
class BuildTablesTest {

  @Test
  void twoColumnsOfKhlebnikovsBuildAreCalibratedAndAllOthersPredicted() {
    assertThat(new Khlebnikov2012().cells(Scale.FULL))
        .hasSize(42)
        .allSatisfy(
            cell ->
                assertThat(cell.role() == Role.CALIBRATED)
                    .isEqualTo(List.of("RA=0", "RA=3").contains(cell.row())));
  }

  @Test
  void onlyTheColumnNeitherOfPhamsBuildsIsCalibrated() {
    assertThat(PhamZswap.twoGigabytes().cells(Scale.FULL))
        .hasSize(12)
        .allSatisfy(
            cell ->
                assertThat(cell.role() == Role.CALIBRATED).isEqualTo(cell.row().equals("neither")));
    assertThat(PhamZswap.coldData().cells(Scale.FULL))
        .hasSize(8)
        .allMatch(cell -> cell.role() == Role.PREDICTED);
    assertThat(PhamZswap.coldData().calibration()).isEmpty();
  }

  @Tag("published")
  @Test
  void aLargerWindowReadsMoreAndSavesFaults() throws InterruptedException {
    Map<String, Double> emulated =
        emulated(new Khlebnikov2012(), new Scale(8), "RA=0", "RA=1", "RA=3", "RA=4");
    assertThat(emulated.get("pswpin RA=0")).isLessThan(emulated.get("pswpin RA=1"));
    assertThat(emulated.get("pswpin RA=1")).isLessThan(emulated.get("pswpin RA=3"));
    assertThat(emulated.get("pswpin RA=3")).isLessThan(emulated.get("pswpin RA=4"));
    assertThat(emulated.get("pgmajfault RA=3")).isLessThan(emulated.get("pgmajfault RA=0"));
  }

  @Tag("published")
  @Test
  void aSecondChanceKeepsInZswapWhatIsNeededAgain() throws InterruptedException {
    Map<String, Double> emulated =
        emulated(PhamZswap.twoGigabytes(), new Scale(16), "neither", "second-chance");
    assertThat(emulated.get("swapins second-chance")).isLessThan(emulated.get("swapins neither"));
  }

  /** A cell that is a mean of several seeds is emulated with the first of them. */
  private static Map<String, Double> emulated(Reproduction table, Scale scale, String... rows)
      throws InterruptedException {
    List<Cell> cells =
        table.cells(scale).stream().filter(cell -> List.of(rows).contains(cell.row())).toList();
    Results<Run, RunResult> outcomes =
        Run.emulate(cells.stream().map(cell -> cell.runs().get(0)).toList(), scale, new Runner());
    Map<String, Double> emulated = new LinkedHashMap<>();
    for (Cell cell : cells) {
      emulated.put(
          cell.column() + " " + cell.row(),
          cell.reading().applyAsDouble(List.of(outcomes.only(cell.runs().get(0)).reportOrThrow())));
    }
    return emulated;
  }
}
