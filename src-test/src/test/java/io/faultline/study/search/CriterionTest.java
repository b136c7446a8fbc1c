package io.faultline.study.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How a search ranks the losses of a patch. */
class CriterionTest {

  @Test
  void aLossAndAGainByTheSameFactorHaveTheSameSize() {
    assertThat(loss("slowest", 1000, 3000)).isEqualTo(2);
    assertThat(loss("slowest", 3000, 1000)).isEqualTo(-2);
  }

  @Test
  void aFewEventsInsteadOfNoneAreASmallLoss() {
    assertThat(loss("pswpin", 0, 3)).isPositive().isLessThan(loss("pswpin", 1000, 1100));
  }

  private static double loss(String metric, double base, double patched) {
    Task task = new Task(Access.values()[0], Task.Memory.values()[0], 64, 2, true, 5);
    Workload any = new Workload(50, true, 200, false, new TreeMap<>(), List.of(task));
    return Criterion.of(metric)
        .loss(new Duel(1, Search.Phase.DRAWN, any, 1, runs(base), runs(patched)));
  }

  private static List<Outcome> runs(double value) {
    return List.of(new Outcome(value, null, null, null));
  }
}
