package io.faultline.study.hunt;

import io.faultline.study.runs.Budget;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the jobs of a hunt for its line of progress. The log cannot, because one long job holds
 * back the entries of all later ones. Any thread may ask.
 */
final class JobProgress {

  /** A job that has spent its budget still completes its last batch. */
  private static final double UNFINISHED = 0.95;

  private final List<Budget> running = new ArrayList<>();
  private int ended;

  /** Returns its argument. */
  synchronized Budget begin(Budget ofJob) {
    running.add(ofJob);
    return ofJob;
  }

  synchronized void end(Budget ofJob) {
    running.remove(ofJob);
    ended++;
  }

  /** A job has ended whose budget is too generous to say how far it was. */
  synchronized void countWhole() {
    ended++;
  }

  /** The jobs that have ended, plus the share of its budget that each other one has spent. */
  synchronized double done() {
    return ended
        + running.stream().mapToDouble(job -> Math.min(UNFINISHED, job.shareSpent())).sum();
  }
}
