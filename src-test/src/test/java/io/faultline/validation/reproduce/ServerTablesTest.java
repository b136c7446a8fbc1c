package io.faultline.validation.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The published tables on locks, emulated with the CPU model {@code server}. */
class ServerTablesTest {

  private static List<Double> emulated(List<Cell> cells) throws InterruptedException {
    Results<Run, RunResult> results =
        Run.emulate(
            cells.stream().flatMap(cell -> cell.runs().stream()).toList(),
            Scale.FULL,
            new Runner());
    return cells.stream()
        .map(
            cell ->
                cell.reading()
                    .applyAsDouble(cell.runs().stream().map(run -> run.reportIn(results)).toList()))
        .toList();
  }

  @Test
  void onlyTheFirstThreeTablesAreCalibrated() {
    assertThat(List.of(ServerTable.HE, ServerTable.SONG, new Song2024()))
        .allSatisfy(
            table -> {
              assertThat(table.calibration()).isEmpty();
              assertThat(table.cells(Scale.FULL)).allMatch(cell -> cell.role() == Role.PREDICTED);
            });
    assertThat(List.of(ServerTable.ONE_THREAD, ServerTable.CHEN, ServerTable.HUANG))
        .allMatch(table -> table.cells(Scale.FULL).get(0).role() == Role.CALIBRATED);
  }

  @Tag("published")
  @ParameterizedTest
  @ValueSource(strings = {"chen-2017", "he-2025", "song-2025"})
  void theGainAndBothThroughputsAreWithinAFactorOfTwo(String table) throws InterruptedException {
    List<Cell> throughputs = Reproductions.named(table).cells(Scale.FULL).subList(0, 2);
    List<Double> emulated = emulated(throughputs);

    double gain = throughputs.get(1).published() / throughputs.get(0).published() - 1;
    assertThat(emulated.get(1) / emulated.get(0) - 1).isBetween(gain / 2, 2 * gain);
    for (int i = 0; i < 2; i++) {
      assertThat(emulated.get(i) / throughputs.get(i).published()).isBetween(0.5, 2.0);
    }
  }

  @Tag("published")
  @Test
  void theAreasLockBeginsToLimitABuildBetween12And48Jobs() throws InterruptedException {
    List<Double> afterOverBefore =
        emulated(
            new Song2024()
                .cells(Scale.FULL).stream()
                    .filter(cell -> cell.column().equals("system time, after / before"))
                    .filter(cell -> cell.row().matches("(12|48) jobs"))
                    .toList());

    assertThat(afterOverBefore.get(0)).isGreaterThan(0.9);
    assertThat(afterOverBefore.get(1)).isLessThan(0.75);
  }
}
