package io.faultline.study.runs;

import io.faultline.actors.machine.HeapEstimate;
import io.faultline.actors.machine.RunProgress;
import io.faultline.config.Experiment;
import io.faultline.config.Footprint;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/**
 * A run that a {@link Runner} has accepted. Its {@link RunQueue} guards the fields that change.
 *
 * @param <T> what is kept of it
 */
public final class QueuedRun<T> {

  final FutureTask<T> task;
  final RunProgress progress;

  /** An estimate of the work: the pages that are set up, and the accesses. It only orders runs. */
  final double cost;

  final long heapBytes;
  long batch;
  long number;

  /** What it counts in the progress. The runs that are awaited together have a mean of 1. */
  double weight = 1;

  boolean awaited;
  boolean ended;

  QueuedRun(Experiment experiment, RunProgress progress, Callable<T> work) {
    this.progress = progress;
    task = new FutureTask<>(work);
    cost = (double) new Footprint(experiment).pages() + (double) experiment.totalAccesses();
    heapBytes = HeapEstimate.of(experiment).enoughBytes() - HeapEstimate.RESERVE;
  }

  /** Whether awaiting it would return at once. */
  public boolean isDone() {
    return task.isDone();
  }
}
