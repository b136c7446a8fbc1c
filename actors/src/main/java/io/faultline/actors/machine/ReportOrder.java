package io.faultline.actors.machine;

import io.faultline.actors.cpu.PressureReport;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.BuildSpec;
import io.faultline.config.GroupSpec;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TracedObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Puts results back into the order of the names. The order within a machine depends on the seed,
 * but the rows and columns of a report must not.
 */
final class ReportOrder {

  private ReportOrder() {}

  static <T> List<T> byName(List<T> results, Function<T, String> name) {
    return results.stream().sorted(Comparator.comparing(name)).toList();
  }

  /** Reorders a list that begins with one entry for each task. */
  static <T> List<T> ofTasks(List<T> results, MachineState state) {
    List<T> ordered = new ArrayList<>(results);
    for (int task = 0; task < state.tasks.size(); task++) {
      ordered.set(state.ledgerRows.of(task), results.get(task));
    }
    return ordered;
  }

  static PressureReport of(PressureReport pressure, MachineState state) {
    List<PressureReport.Scope> scopes = new ArrayList<>(List.of(pressure.machine()));
    for (GroupSpec group : state.stated.groups()) {
      scopes.add(pressure.scopes().get(state.group(Optional.of(group.name()))));
    }
    return new PressureReport(
        pressure.sampleNanos(), scopes, ofTasks(pressure.taskStallNanos(), state));
  }

  /** The indexes of the VMAs of all processes, then of all builds, and of the tmpfs objects. */
  static List<Integer> vmas(MachineState state) {
    Indexes indexes = new Indexes(state.vmas, VmaState::name);
    List<Integer> ordered = new ArrayList<>();
    for (ProcessSpec process : state.stated.processes()) {
      process.vmas().forEach(vma -> ordered.add(indexes.of(process.name() + "." + vma.name())));
    }
    for (BuildSpec build : state.stated.builds()) {
      for (int job = 0; job < build.jobs(); job++) {
        ordered.add(indexes.of(build.name() + "." + job));
      }
    }
    TracedObjects.withStated(state.stated)
        .forEach(object -> ordered.add(state.object(object.name())));
    return ordered;
  }
}
