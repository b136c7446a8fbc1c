package io.faultline.study.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.study.curve.CurveRequest;
import io.faultline.study.curve.CurveStudy;
import io.faultline.study.map.MapView;
import io.faultline.study.map.RatioMap;
import io.faultline.study.map.RatioMap.Cell;
import io.faultline.study.map.RatioMap.Verdict;
import io.faultline.study.measure.Sizing;
import io.faultline.study.runs.Budget;
import io.faultline.study.runs.Runner;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares maps that have a third of the work with those that have 50 seeds in every cell. */
@Tag("budgeted-maps")
class BudgetedMapsCampaignTest {

  private static final String MAPS = "src/test/resources/cases/budgeted-maps/";
  private static final long UNLIMITED = 1L << 50;

  private record CurveFile(String typed) implements CurveRequest.Argument {

    @Override
    public boolean isPasted() {
      return false;
    }

    @Override
    public ExperimentReader reader(String experiment) {
      return ExperimentReader.of(experiment);
    }

    @Override
    public ExperimentReader overridden(ExperimentReader stated) {
      return stated;
    }

    @Override
    public void refuseMemory() {}

    @Override
    public void refuseHiddenFile(String bundled) {}
  }

  @Test
  void aThirdOfTheWorkPutsTheDecidedCellsOnTheSameSide() throws InterruptedException {
    int cells = 0;
    int decided = 0;
    int agreed = 0;
    for (String name : List.of("readahead", "zswap", "limit")) {
      Budget work = new Budget(UNLIMITED, run -> UNLIMITED);
      List<Cell> full = cells(study(name, null, new Runner().spending(work)));
      long third = Math.round(work.shareSpent() * UNLIMITED) / 3;
      CurveStudy study = study(name, new TimeBudget("a third", third), new Runner());
      List<Cell> budgeted = cells(study);

      assertThat(full).extracting(Cell::seeds).containsOnly(50);
      assertThat(full).extracting(cell -> cell.verdict().isLoss()).contains(true, false);
      assertThat(study.runs().workDone()).isLessThan(1);
      for (int i = 0; i < full.size(); i++) {
        Cell cell = budgeted.get(i);
        cells++;
        if (cell.verdict().isLoss() || cell.verdict() == RatioMap.Verdict.ALIKE) {
          decided++;
          agreed += side(cell) == side(full.get(i)) ? 1 : 0;
        }
        System.out.printf(
            "%s %s,%s: %s at %.3f with %s seeds, %s at %.3f with 50%n",
            name,
            cell.x(),
            cell.y(),
            cell.verdict(),
            cell.ratio(),
            cell.seeds(),
            full.get(i).verdict(),
            full.get(i).ratio());
      }
      System.out.printf("%s used %.0f %% of its budget.%n", name, 100 * study.runs().workDone());
    }
    System.out.printf(
        "%d of %d cells are decided, and %d of those agree.%n", decided, cells, agreed);

    assertThat(decided).isGreaterThan(cells / 2);
    assertThat(agreed).isGreaterThanOrEqualTo((int) Math.ceil(0.95 * decided));
  }

  /** The boundary encloses the losses, so an undecided cell is outside, as an alike one is. */
  private static Verdict side(Cell cell) {
    return cell.verdict().isLoss() ? cell.verdict() : Verdict.ALIKE;
  }

  private static CurveStudy study(String name, @Nullable TimeBudget budget, Runner runner)
      throws InterruptedException {
    CurveRequest request =
        new CurveRequest(
            new CurveFile(MAPS + name + ".conf"), null, null, false, List.of(), null, null);
    return new CurveStudy(request, ScaleChoice.AUTOMATIC, budget, runner, note -> {});
  }

  private static List<Cell> cells(CurveStudy study) throws InterruptedException {
    Object json = study.run().json();
    Object view = json instanceof Sizing.Added added ? added.study() : json;
    return ((MapView) view).map().cells().toList();
  }
}
