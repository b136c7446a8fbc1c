package io.faultline.testkit;

import io.faultline.actors.hold.Director;
import io.faultline.actors.hold.Holds;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.virtualtime.Deadlock;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.Experiment;
import io.faultline.config.Schedule;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A breadth-first search over schedules. A run is deterministic, so one more hold changes nothing
 * before that hold. Each point after a run's last hold therefore gives exactly one longer schedule,
 * and no schedule is run twice.
 */
final class Explorer {

  private static final String NO_POINT =
      "No thread could be held, because none reached a preemption point. The points are in zswap and in"
          + " faults on new or swapped-out pages of private memory and tmpfs.";
  private static final String LONG_RUNS =
      "It stopped early, because background tasks make a hold last a whole second. Give them a number"
          + " of accesses instead, or pass a number of runs to explore.";

  private final Experiment experiment;
  private final Function<Experiment, Machine> machines;
  private final int mostHolds;
  private final int mostRuns;
  private final Queue<Schedule> waiting = new ArrayDeque<>();
  private final Map<String, Outcome> outcomes = new LinkedHashMap<>();
  private final Map<String, Outcome> withLostUpdate = new LinkedHashMap<>();
  private int runs;
  private int longRuns;
  private boolean leftSomeOut;
  private boolean couldHold;

  /** Prepares a search that adds holds after those of the experiment's own schedule. */
  Explorer(Experiment experiment, Function<Experiment, Machine> machines, int holds, int mostRuns) {
    if (holds < 0 || mostRuns < 1) {
      throw new IllegalArgumentException(
          "holds must be at least 0 and runs at least 1, not " + holds + " and " + mostRuns);
    }
    this.experiment = experiment;
    this.machines = machines;
    this.mostHolds = holds;
    this.mostRuns = mostRuns;
  }

  /** Searches. If it cannot run all schedules, it stops after so many {@link #isLong} runs. */
  Exploration explore(int mostLongRuns) {
    boolean gaveUp = false;
    waiting.add(experiment.schedule());
    try (SpareRuntimes spares = new SpareRuntimes()) {
      boolean failed = false;
      while (!failed && !gaveUp && !waiting.isEmpty()) {
        Outcome outcome = run(waiting.remove(), spares);
        outcomes.putIfAbsent(outcome.description(), outcome);
        failed = outcome.failure().isPresent();
        gaveUp = !failed && leftSomeOut && longRuns >= mostLongRuns;
      }
    }
    return new Exploration(
        List.copyOf(outcomes.values()),
        List.copyOf(withLostUpdate.values()),
        mostHolds,
        runs,
        waiting.isEmpty() && !leftSomeOut && couldHold,
        !couldHold ? NO_POINT : gaveUp ? LONG_RUNS : "");
  }

  private Outcome run(Schedule schedule, SpareRuntimes spares) {
    runs++;
    Machine machine = machines.apply(experiment.scheduled(schedule)).directedBy(new Director() {});
    Outcome outcome;
    try {
      MachineReport report = machine.run(spares);
      longRuns += isLong(machine, report) ? 1 : 0;
      String violations = RunAssert.violations(report);
      outcome =
          new Outcome(
              schedule, report, violations.isEmpty() ? null : violations + machine.interleaving());
    } catch (MachineFailure | Deadlock thrown) {
      if (Thread.currentThread().isInterrupted()) {
        throw thrown;
      }
      outcome = new Outcome(schedule, null, thrown.getMessage() + "\n" + machine.interleaving());
    }
    couldHold |= !schedule.isEmpty() || !machine.furtherHolds().isEmpty();
    if (machine.lostUpdates() > 0) {
      withLostUpdate.putIfAbsent(outcome.description(), outcome);
    }
    if (schedule.holds().size() - experiment.schedule().holds().size() < mostHolds) {
      extend(schedule, machine.furtherHolds());
    }
    return outcome;
  }

  /**
   * Only holds in tmpfs count, so that a search in private memory goes as far as in release 0.4.
   */
  private static boolean isLong(Machine machine, MachineReport report) {
    return report.virtualNanos() >= Holds.LONGEST_NANOS
        && report.tasks().stream().anyMatch(task -> task.spec().background())
        && machine.steps().stream().anyMatch(step -> step.held() && step.arrival().isInShmem());
  }

  private void extend(Schedule schedule, List<Schedule.Hold> further) {
    leftSomeOut |= further.size() >= Holds.MOST_STEPS;
    // A search that is cut off should have sampled the whole run, not only its beginning.
    List<Schedule.Hold> later =
        IntStream.range(0, further.size())
            .boxed()
            .sorted(Comparator.comparing(Integer::reverse, Integer::compareUnsigned))
            .map(further::get)
            .toList();
    int room = mostRuns - runs - waiting.size();
    leftSomeOut |= later.size() > room;
    // An outcome should be shown with the simpler holds if they are enough.
    later.stream()
        .limit(room)
        .sorted(Comparator.comparing(hold -> hold.at().point().isInner()))
        .map(schedule::and)
        .forEach(waiting::add);
  }
}
