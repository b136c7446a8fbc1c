package io.faultline.app.serve;

import io.faultline.config.BuildSpec;
import io.faultline.config.Experiment;
import io.faultline.config.FileSpec;
import io.faultline.config.Interleaving;
import io.faultline.config.ObjectSpec;
import io.faultline.config.ProcessSpec;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.TracedObjects;
import io.faultline.config.VmaSpec;
import java.time.Duration;

/**
 * What visitors may ask for.
 *
 * @param runs at a time
 * @param accesses of one run
 */
record Limits(int runs, long accesses) {

  /** A page takes some 20 bytes of the heap. */
  static final long PAGES = 32L << 20;

  static final int TASKS = 256;

  /** Ends what no other limit foresees, such as a task in the background beside one that sleeps. */
  static final Duration TIME = Duration.ofMinutes(10);

  /** How many machines a question or a map may run at a time. */
  int runsOfStudy() {
    return Math.max(1, Math.min(Runtime.getRuntime().availableProcessors(), runs / 2));
  }

  boolean allow(Experiment experiment) {
    try {
      check(experiment);
      return true;
    } catch (Refusal refusal) {
      return false;
    }
  }

  void check(Experiment experiment) {
    check(experiment, "run");
  }

  /** Refuses a run that is too large, and names the command that has no such limit. */
  void check(Experiment experiment, String command) {
    if (experiment.interleaving() instanceof Interleaving.Parallel) {
      throw new Refusal(
          Refusal.WRONG,
          "a run with interleaving = parallel is not reproducible, so the web UI cannot"
              + " play it");
    }
    long pages =
        experiment.swapAreas().stream().mapToLong(SwapAreaSpec::pages).sum()
            + TracedObjects.withStated(experiment).stream().mapToLong(ObjectSpec::pages).sum()
            + experiment.files().stream().mapToLong(FileSpec::pages).sum();
    long tasks = 0;
    for (ProcessSpec process : experiment.processes()) {
      pages +=
          process.forkOf().map(experiment::process).orElse(process).vmas().stream()
              .mapToLong(VmaSpec::pages)
              .sum();
      tasks += process.tasks().size();
    }
    for (BuildSpec build : experiment.builds()) {
      pages += (long) build.jobs() * build.mostPages();
      tasks += build.jobs();
    }
    atMost(accesses, experiment.totalAccesses(), "accesses (--max-accesses)", command);
    atMost(PAGES, pages, "pages of VMAs, files and swap", command);
    atMost(TASKS, tasks, "tasks", command);
  }

  private static void atMost(long most, long asked, String what, String command) {
    if (asked > most) {
      throw new Refusal(
          Refusal.TOO_LARGE,
          "the web UI allows at most %s %s per run, but this run has %s; use 'faultline %s' instead"
              .formatted(most, what, asked, command));
    }
  }
}
