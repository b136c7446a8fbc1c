package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.study.output.Figures;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KnownBug} that has decided a run: an entry of {@code kernelBugs} in {@code
 * summary.json}.
 *
 * @param commit the commit that introduced it, or {@code unknown}
 * @param set the override of the control run, which has these {@code kills} and {@code
 *     virtualNanos}
 */
public record BugSummary(
    String name,
    String commit,
    String description,
    String remedy,
    String set,
    @Measured(COUNT) int kills,
    @Measured(NANOS) long virtualNanos,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Task task) {

  /** The reader that the bug scatters, with its time in the control run. */
  record Task(String name, @Measured(NANOS) long virtualNanos) {}

  /** Any change of reclaim moves the time of a single run, so a smaller factor proves nothing. */
  private static final double LEAST_FACTOR = 1.2;

  /** Empty unless the run without the bug has fewer kills, or a clearly different time. */
  public static Optional<BugSummary> of(KnownBug bug, MachineReport run, MachineReport control) {
    int kills = control.killed().size();
    double factor = (double) run.virtualNanos() / (double) control.virtualNanos();
    // Where keeping incompressible pages saves time, it works as intended.
    double effect = bug == KnownBug.INCOMPRESSIBLE_IN_ZSWAP ? factor : Math.max(factor, 1 / factor);
    boolean scatters = bug == KnownBug.NONFULL_CLUSTERS_FIRST;
    Task task = scatters && kills == 0 ? curedReader(run, control).orElse(null) : null;
    boolean decides =
        scatters
            ? task != null
            : kills < run.killed().size() || (kills == 0 && effect >= LEAST_FACTOR);
    String name = bug.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return decides
        ? Optional.of(
            new BugSummary(
                name,
                bug.commit,
                bug.description(),
                bug.remedyIn(run.experiment()),
                bug.setting(),
                kills,
                control.virtualNanos(),
                task))
        : Optional.empty();
  }

  /** A reader that the control no longer scatters, and that is clearly faster there. */
  private static Optional<Task> curedReader(MachineReport run, MachineReport control) {
    for (int index : ScatteredReader.suspects(run).toArray()) {
      MachineReport.TaskReport task = run.tasks().get(index);
      long nanos = control.tasks().get(index).record().virtualNanos();
      if (!task.spec().background()
          && !ScatteredReader.looksScattered(control, index)
          && (double) task.record().virtualNanos() >= LEAST_FACTOR * (double) nanos) {
        return Optional.of(new Task(task.process() + "." + task.spec().name(), nanos));
      }
    }
    return Optional.empty();
  }

  String sentences(Summary run) {
    String outcome;
    if (task != null) {
      String reader = task.name();
      long before =
          run.tasks().stream()
              .filter(each -> each.fullName().equals(reader))
              .mapToLong(Summary.Task::nanos)
              .sum();
      outcome =
          "%s takes %s instead of %s"
              .formatted(reader, Figures.duration(task.virtualNanos()), Figures.duration(before));
    } else if (run.memory().killed().isEmpty()) {
      outcome =
          "it takes %s instead of %s"
              .formatted(Figures.duration(virtualNanos), Figures.duration(run.virtualNanos()));
    } else {
      outcome = kills == 0 ? "no process is killed" : "fewer processes are killed";
    }
    return "A known kernel bug decides this run: %s. With --set %s, %s. %s"
        .formatted(KnownBug.inWords(description, commit), set, outcome, remedy);
  }
}
