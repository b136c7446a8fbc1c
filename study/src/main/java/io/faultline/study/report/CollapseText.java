package io.faultline.study.report;

import static java.util.Objects.requireNonNull;

import io.faultline.actors.machine.Absence;
import io.faultline.actors.observe.Collapse;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What a run says about collapsed readahead. It names a cause only if the control run agrees. */
final class CollapseText {

  private final Summary summary;
  private final Map<String, ControlSummary.Task> controls = new HashMap<>();

  /** The tasks with an episode. The one that was hit hardest comes first. */
  private final List<Summary.Task> affected;

  CollapseText(Summary summary) {
    this.summary = summary;
    if (summary.control() != null) {
      summary.control().tasks().forEach(task -> controls.put(task.name(), task));
    }
    affected =
        summary.tasks().stream()
            .filter(task -> task.collapse().cause() != null)
            .sorted(
                Comparator.comparing(this::isConfirmed)
                    .thenComparing(Summary.Task::countsAsCollapsed)
                    .thenComparingLong(CollapseText::nanos)
                    .reversed())
            .toList();
  }

  private boolean isConfirmed(Summary.Task task) {
    ControlSummary.Task control = controls.get(task.fullName());
    return control != null && control.confirmed();
  }

  private static long nanos(Summary.Task task) {
    return requireNonNull(task.collapse().nanos());
  }

  /** Says which task collapsed and who caused it; empty unless the control confirms it. */
  String sentence() {
    long others = affected.stream().filter(this::isConfirmed).count() - 1;
    if (others < 0) {
      return "";
    }
    Summary.Task worst = affected.get(0);
    ControlSummary.Task control = requireNonNull(controls.get(worst.fullName()));
    return "The readahead of %s collapsed for %s (%s of its time) because %s%s."
        .formatted(
            worst.fullName(),
            Figures.duration(nanos(worst)),
            Figures.wholePercent(worst.collapse().share()),
            why(worst, control.rivals().stream().map(ControlSummary.Rival::name).toList()),
            others == 0
                ? ""
                : "; "
                    + (others == 1 ? affected.get(1).fullName() : others + " more tasks")
                    + " collapsed too");
  }

  /** The evidence about the task that was hit hardest, or why there can be none. */
  List<String> findings() {
    return summary.collapsed() == null
        ? List.of(
            "It is unknown whether readahead collapsed, because " + Absence.COLLAPSE.reason() + ".")
        : affected.stream().limit(1).map(this::finding).toList();
  }

  private String finding(Summary.Task task) {
    String estimate =
        "For %s (%s of its time), %s had fewer than half of the hits that a replay on a private state estimates."
            .formatted(
                Figures.duration(nanos(task)),
                Figures.percent(task.collapse().share()),
                task.fullName());
    ControlSummary.Task control = controls.get(task.fullName());
    if (control == null) {
      return estimate + (task.countsAsCollapsed() ? " No control run has tested this." : "");
    }
    if (task.pgmajfault() == 0) { // A read() on tmpfs takes no faults.
      return "%s A control run with %s %s this."
          .formatted(
              estimate, ControlSummary.SET, control.confirmed() ? "confirms" : "does not confirm");
    }
    boolean sameWork = control.accesses() == task.accesses();
    String compared =
        "%s had %s major faults in %s. In a control run with %s, it had %s in %s."
            .formatted(
                task.fullName(),
                task.pgmajfault(),
                sameWork ? Figures.duration(task.nanos()) : task.accesses() + " accesses",
                ControlSummary.SET,
                control.pgmajfault(),
                sameWork
                    ? Figures.duration(control.virtualNanos())
                    : control.accesses() + " accesses");
    return control.confirmed()
        ? compared
        : compared + " This does not confirm the collapse that the replay estimates.";
  }

  private String why(Summary.Task task, List<String> rivals) {
    Collapse.Cause cause = Collapse.Cause.of(requireNonNull(task.collapse().cause()));
    if (cause != Collapse.Cause.HITS_SPENT) {
      return subject(rivals) + " " + cause.predicate();
    }
    List<String> spenders =
        summary.ledger().crossTalkByDirection().stream()
            .filter(flow -> flow.earner().equals(task.fullName()) && flow.hits() > 0)
            .map(LedgerSummary.Direction::spender)
            .toList();
    return subject(rivals)
        + (spenders.isEmpty()
            ? " spent the hits that the counter began with"
            : spenders.containsAll(rivals)
                ? " " + cause.predicate()
                : " spent its hits or those that the counter began with");
  }

  /** Many rivals get the name under which the headline has introduced them. */
  private String subject(List<String> rivals) {
    return Stream.ofNullable(summary.sharing())
        .flatMap(sharing -> sharing.effects().stream())
        .filter(
            group -> rivals.size() > 3 && Set.copyOf(group.members()).equals(Set.copyOf(rivals)))
        .map(SharingText::who)
        .findFirst()
        .orElseGet(() -> Collapse.subject(rivals));
  }

  /** A row for each of some tasks that has an episode. */
  TextTable table(List<Summary.Task> shown) {
    TextTable table =
        new TextTable()
            .left("task")
            .right("time collapsed")
            .right("episodes")
            .right("first at")
            .right("misses")
            .right("misses in replay")
            .right("hidden adjacent misses")
            .right("spent by others");
    for (Summary.Task task : affected.stream().filter(shown::contains).toList()) {
      CollapseSummary.OfTask collapse = task.collapse();
      table.row(
          task.fullName(),
          Figures.duration(nanos(task)),
          requireNonNull(collapse.episodes()),
          Figures.duration(requireNonNull(collapse.firstNanos())),
          requireNonNull(collapse.misses()),
          requireNonNull(collapse.missesAlone()),
          requireNonNull(collapse.hiddenAdjacentMisses()),
          requireNonNull(collapse.hitsSpentByOthers()));
    }
    return table;
  }
}
