package io.faultline.study.capture;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.study.capture.CaptureSummary.Times;
import java.util.List;

/** What one replay of a capture gave. The lists have an element for each captured thread. */
public record Replay(List<Times> times, List<Long> misses, long pagesRead) {
  /** Keeps what the verdicts and the advice need of a report. */
  public static Replay of(MachineReport report) {
    return new Replay(
        report.tasks().stream()
            .map(MachineReport.TaskReport::record)
            .map(task -> new Times(task.virtualNanos(), inFaults(task)))
            .toList(),
        report.tasks().stream().map(MachineReport.TaskReport::misses).toList(),
        report.vmstat().get(VmstatItem.PSWPIN) + report.vmstat().get(VmstatItem.ZSWPIN));
  }

  /** A capture counts the wait for a CPU between two faults as a pause. */
  private static long inFaults(TaskRecord task) {
    return task.readingNanos() + task.swapCacheNanos() + task.memoryNanos() + task.minorNanos();
  }

  long waitNanos() {
    return times.stream().mapToLong(Times::waitNanos).sum();
  }

  Times timesOf(NamedThreads group) {
    return Times.sum(group.members().stream().map(times::get));
  }
}
