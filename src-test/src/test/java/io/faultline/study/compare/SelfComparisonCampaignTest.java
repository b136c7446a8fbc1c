package io.faultline.study.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.study.grade.Rule;
import io.faultline.study.runs.Plan;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares a setting with itself under other seeds, so that every difference is false. */
@Tag("self-comparison")
class SelfComparisonCampaignTest {

  private static final int TRIALS = 400;
  private static final int SEEDS = SequentialTest.MOST_SEEDS;

  /** Each trial draws its runs from these, because new ones for all would take hours. */
  private static final int POOL = 4 * SEEDS;

  /** The time of this preset varies widely, so most trials take every look. */
  @Test
  void stoppingEarlyKeepsFalseDifferencesBelowTheLevel() throws InterruptedException {
    List<Double> times =
        new ArrayList<>(
            new Runner()
                    .run(
                        Plan.seeded(ExperimentReader.of("trap").read(), 1, POOL),
                        new MetricsReduction<>("slowest"::equals, run -> run.reading(false)))
                    .stream()
                    .map(run -> run.value("slowest"))
                    .toList());
    Random random = new Random(1);
    int found = 0;
    int looks = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      Collections.shuffle(times, random);
      var study = new SequentialTestTest.Times(part(times, 0), part(times, 1));
      found += SequentialTest.run(study).get(0).isSignificant() ? 1 : 0;
      looks += study.looks.size();
    }
    System.out.printf("%d false differences in %d trials with %d looks.%n", found, TRIALS, looks);

    assertThat(looks).isGreaterThan(3 * TRIALS);
    // Two standard errors of a share of 5 % in 400 trials are 2.2 points.
    assertThat((double) found / TRIALS).isLessThanOrEqualTo(Rule.LEVEL + 0.022);
  }

  private static double[] part(List<Double> times, int index) {
    return times.stream().skip((long) index * SEEDS).limit(SEEDS).mapToDouble(d -> d).toArray();
  }
}
