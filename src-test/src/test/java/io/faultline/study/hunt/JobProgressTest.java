package io.faultline.study.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.config.Release;
import io.faultline.study.bisect.KernelRuns;
import io.faultline.study.runs.Budget;
import io.faultline.study.runs.Runner;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobProgressTest {

  private final JobProgress jobs = new JobProgress();

  private Budget afterOneRun(long steps) throws InterruptedException {
    Budget budget = jobs.begin(new Budget(steps, run -> 1_000_000));
    ExperimentReader small =
        ExperimentReader.text(
            "small",
            "processes.p { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }");
    var unused =
        new KernelRuns(small, 1, List.of(), Runner.within(1).spending(budget))
            .side(Release.V7_3, new KernelRuns.Seeds(0, 1));
    return budget;
  }

  @Test
  void aLongJobCountsInPartAndDoesNotHoldBackALaterOne() throws InterruptedException {
    Budget first = afterOneRun(1_000_000);
    jobs.countWhole();

    assertThat(jobs.done()).isGreaterThan(1).isEqualTo(1 + first.shareSpent());
  }

  @Test
  void aJobBeyondItsBudgetIsNotDoneUntilItEnds() throws InterruptedException {
    Budget budget = afterOneRun(1);
    assertThat(jobs.done()).isStrictlyBetween(0.9, 1.0);

    jobs.end(budget);

    assertThat(jobs.done()).isEqualTo(1);
  }
}
