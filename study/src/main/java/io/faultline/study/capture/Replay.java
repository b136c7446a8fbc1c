package io.faultline.study.capture;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.study.capture.CaptureSummary.Times;
import java.util.List;

/** What one replay of a capture gave. The lists have an element for each captured thread. */
public record Replay(List<Times> times, List<Long> misses, long pagesRead) {
  /** Keeps what the verdicts and the advice need of a report. */
  public static Replay of(MachineReport report) {
    return new Replay(
        report.tasks().stream()
            .map(MachineReport.TaskReport::record)
            .map(
                task ->
                    new Times(
                        task.virtualNanos(), Math.max(0, task.virtualNanos() - task.sleptNanos())))
            .toList(),
        report.tasks().stream().map(MachineReport.TaskReport::misses).toList(),
        report.vmstat().get(VmstatItem.PSWPIN) + report.vmstat().get(VmstatItem.ZSWPIN));
  }

  long waitNanos() {
    return times.stream().mapToLong(Times::waitNanos).sum();
  }

  Times timesOf(NamedThreads group) {
    return Times.sum(group.members().stream().map(times::get));
  }
}
