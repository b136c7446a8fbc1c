package io.faultline.app.recorded;

import io.faultline.actors.machine.Invariant;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.app.console.Failures;
import io.faultline.app.emulate.Emulator;
import io.faultline.app.record.TimedRun;
import io.faultline.config.ProcessSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run, recorded or emulated, reduced to what a timed validation compares.
 *
 * @param nanos elapsed time of each process that was not killed, named as in {@link TimedRun}
 * @param killed names of the processes that the OOM killer killed
 * @param counters those of {@link TimedRun#VMSTAT} that this side counts
 * @param failure why the emulation failed; null if it did not
 */
record TimedOutcome(
    Map<String, Double> nanos,
    Set<String> killed,
    Map<String, Long> counters,
    @Nullable String failure) {

  static TimedOutcome recorded(TimedRun run) {
    Map<String, Double> nanos = new TreeMap<>();
    Set<String> killed = new TreeSet<>();
    for (TimedRun.ProcessTime process : run.processes()) {
      if (process.killed()) {
        killed.add(processOf(process.name()));
      } else {
        nanos.put(process.name(), (double) process.elapsedNanos());
      }
    }
    return new TimedOutcome(nanos, killed, run.counters(), null);
  }

  static TimedOutcome emulated(Emulator.Trial trial) {
    MachineReport report = trial.report();
    Set<String> killed = new TreeSet<>();
    if (report == null) {
      if (!trial.ranOutOfMemory()) {
        return failed(Failures.describe(Objects.requireNonNull(trial.failure())));
      }
      trial.experiment().processes().stream().map(ProcessSpec::name).forEach(killed::add);
      return new TimedOutcome(Map.of(), killed, Map.of(), null);
    }
    for (Invariant invariant : report.invariants()) {
      if (!invariant.holds()) {
        return failed("INVARIANT VIOLATED: " + invariant.name() + ": " + invariant.detail());
      }
    }
    report.killed().forEach(victim -> killed.add(victim.process()));
    Map<String, Double> nanos = times(report);
    nanos.keySet().removeIf(name -> killed.contains(processOf(name)));
    return new TimedOutcome(nanos, killed, counters(report), null);
  }

  private static TimedOutcome failed(String why) {
    return new TimedOutcome(Map.of(), Set.of(), Map.of(), why);
  }

  private static Map<String, Double> times(MachineReport report) {
    Map<String, Double> nanos = new TreeMap<>();
    for (MachineReport.TaskReport task : report.tasks()) {
      double took = task.record().virtualNanos();
      if (task.spec().background()) {
        double perMillion = 1e6 * took / Math.max(1, task.record().accesses());
        nanos.merge(task.process() + TimedRun.BACKGROUND, perMillion, Math::max);
      } else {
        nanos.merge(task.process(), took, Math::max);
      }
    }
    return nanos;
  }

  private static Map<String, Long> counters(MachineReport report) {
    Map<String, Long> counters = new TreeMap<>();
    for (VmstatItem item : VmstatItem.values()) {
      String name = item.kernelName().replaceFirst("^allocstall_.*", "allocstall");
      if (TimedRun.VMSTAT.contains(name)) {
        counters.merge(name, report.vmstat().get(item), Long::sum);
      }
    }
    return counters;
  }

  private static String processOf(String name) {
    return name.replace(TimedRun.BACKGROUND, "");
  }

  /** Whether the process that a time belongs to was killed. */
  boolean kills(String name) {
    return killed.contains(processOf(name));
  }

  /**
   * The logarithm of the geometric mean of the times, by which advise ranks; infinite if killed.
   */
  double cost() {
    return killed.isEmpty()
        ? nanos.values().stream().mapToDouble(Math::log1p).average().orElse(0)
        : Double.POSITIVE_INFINITY;
  }
}
