package io.faultline.app.serve;

import io.faultline.actors.cpu.Activity;
import io.faultline.actors.machine.MachineView;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.study.report.Cast;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Adds up what the threads do. There is a lane for each part of the cast, and one for kswapd. */
final class Lanes {

  /**
   * The threads of one lane.
   *
   * @param endNanos the last moment so far at which one of them had work, or had not ended
   */
  record Lane(String name, int threads, long endNanos) {}

  private final MachineView view;
  private final Cast tasks;
  private final int[] laneOfThread;
  private final Activity[] doing;
  private final boolean[] live;
  private final long[][] busy;
  private final long[] ends;

  Lanes(MachineView view, Cast tasks) {
    this.view = view;
    this.tasks = tasks;
    laneOfThread = new int[view.threads() + view.kswapdThreads()];
    Arrays.setAll(
        laneOfThread,
        thread -> thread < view.threads() ? tasks.part(view.row(thread)) : tasks.size());
    doing = new Activity[laneOfThread.length];
    Arrays.setAll(doing, view::activity);
    live = new boolean[laneOfThread.length];
    busy = new long[tasks.size() + 1][Activity.IDLE.ordinal()];
    ends = new long[busy.length];
  }

  /** The machine is at rest at {@code nanos}, and was so last {@code passed} nanoseconds ago. */
  void atRest(long nanos, long passed) {
    for (int thread = 0; thread < doing.length; thread++) {
      if (doing[thread] != Activity.IDLE) {
        busy[laneOfThread[thread]][doing[thread].ordinal()] += passed;
      }
      if (doing[thread] != Activity.IDLE || live[thread]) {
        ends[laneOfThread[thread]] = nanos;
      }
      live[thread] = view.isLiveTask(thread);
      doing[thread] = view.activity(thread);
    }
  }

  /** Nanoseconds by lane and {@link Activity}, without the idle time. */
  long[][] busy() {
    return Arrays.stream(busy).map(long[]::clone).toArray(long[][]::new);
  }

  /** The sum of a count over the threads of each part. */
  long[] sums(ToLongFunction<TaskRecord> count) {
    return sumsOfThreads(thread -> view.record(thread).map(count::applyAsLong).orElse(0L));
  }

  long[] sumsOfThreads(IntToLongFunction count) {
    long[] sums = new long[tasks.size()];
    for (int thread = 0; thread < view.threads(); thread++) {
      sums[laneOfThread[thread]] += count.applyAsLong(thread);
    }
    return sums;
  }

  List<Lane> all() {
    return IntStream.range(0, busy.length)
        .mapToObj(
            lane ->
                new Lane(
                    lane < tasks.size() ? tasks.names().get(lane) : "kswapd",
                    (int) Arrays.stream(laneOfThread).filter(each -> each == lane).count(),
                    ends[lane]))
        .toList();
  }
}
