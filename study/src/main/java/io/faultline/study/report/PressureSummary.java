package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Better.LOWER;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;
import static io.faultline.actors.observe.Measured.Quantity.PERCENT;
import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.faultline.actors.cpu.PressureReport;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.protocol.Pressure;
import io.faultline.protocol.Stall;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The memory pressure of the measured phase: the key {@code pressure} of {@code summary.json}.
 *
 * @param machine {@code /proc/pressure/memory}; its keys stand directly under {@code pressure}
 * @param groups in the order of the experiment
 * @param processes those that have tasks, in the order of the experiment
 */
public record PressureSummary(
    @JsonUnwrapped Scope machine, List<Group> groups, List<Stalled> processes) {

  /**
   * The pressure of the machine or of a cgroup with its descendants.
   *
   * @param someShare of the measured phase, 0 to 1
   * @param someAvg10 the kernel's average at the end, in percent
   * @param causeNanos stall time by cause, summed over threads
   */
  public record Scope(
      @Measured(value = NANOS, better = LOWER) long someNanos,
      @Measured(value = NANOS, better = LOWER) long fullNanos,
      @Measured(value = SHARE, better = LOWER) double someShare,
      @Measured(value = SHARE, better = LOWER) double fullShare,
      @Measured(value = PERCENT, better = LOWER) double someAvg10,
      @Measured(value = PERCENT, better = LOWER) double someAvg60,
      @Measured(value = PERCENT, better = LOWER) double someAvg300,
      @Measured(value = PERCENT, better = LOWER) double fullAvg10,
      @Measured(value = PERCENT, better = LOWER) double fullAvg60,
      @Measured(value = PERCENT, better = LOWER) double fullAvg300,
      @Measured(value = NANOS, better = LOWER) Map<String, Long> causeNanos) {

    private static Scope of(PressureReport.Scope scope, long runNanos) {
      Map<String, Long> causes = new LinkedHashMap<>();
      for (Stall cause : Stall.values()) {
        causes.put(StallCauses.key(cause), scope.causes().of(cause));
      }
      Pressure.Line some = scope.some();
      Pressure.Line full = scope.full();
      return new Scope(
          some.totalNanos(),
          full.totalNanos(),
          share(some.totalNanos(), runNanos),
          share(full.totalNanos(), runNanos),
          some.avg10(),
          some.avg60(),
          some.avg300(),
          full.avg10(),
          full.avg60(),
          full.avg300(),
          causes);
    }
  }

  /**
   * A cgroup.
   *
   * @param parent its name; empty for the root
   * @param currentPages {@code memory.current} at the end
   * @param events {@code memory.events} since boot
   */
  public record Group(
      String name,
      String parent,
      @JsonUnwrapped Scope pressure,
      @Measured(COUNT) long currentPages,
      MachineReport.GroupEvents events) {}

  /**
   * A process.
   *
   * @param stallNanos the stall time of the task that stalled longest
   */
  public record Stalled(String name, @Measured(value = NANOS, better = LOWER) long stallNanos) {}

  static PressureSummary of(MachineReport report) {
    PressureReport pressure = report.pressure();
    List<Group> groups = new ArrayList<>();
    for (MachineReport.GroupReport group : report.memory().groups()) {
      Scope scope = Scope.of(pressure.scopes().get(groups.size() + 1), report.virtualNanos());
      groups.add(
          new Group(group.name(), group.parent(), scope, group.currentPages(), group.events()));
    }
    Map<String, Long> longest = new LinkedHashMap<>();
    for (int task = 0; task < report.tasks().size(); task++) {
      longest.merge(
          report.tasks().get(task).process(), pressure.taskStallNanos().get(task), Math::max);
    }
    List<Stalled> processes = new ArrayList<>();
    longest.forEach((name, nanos) -> processes.add(new Stalled(name, nanos)));
    return new PressureSummary(
        Scope.of(pressure.machine(), report.virtualNanos()), groups, processes);
  }

  /** A part of a time, 0 to 1; NaN of no time. */
  static double share(long nanos, long whole) {
    return whole == 0 ? Double.NaN : Math.min(1, (double) nanos / whole);
  }
}
