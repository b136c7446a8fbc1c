package io.faultline.study.report;

import io.faultline.actors.machine.MachineReport.GroupEvents;
import io.faultline.actors.workload.OomKiller.Victim;
import io.faultline.config.Sizes;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import io.faultline.study.report.PressureSummary.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The tables of a run's kills, cgroups and stalls. Each is empty if it would say nothing. */
final class PressureTables {

  private static final int MOST_GROUPS = 20;

  private final Summary summary;
  private final boolean all;
  private final List<Group> groups;

  /** The tables of a summary; with {@code all}, also the rows and columns that are zero. */
  PressureTables(Summary summary, boolean all) {
    this.summary = summary;
    this.all = all;
    this.groups = summary.pressure().groups();
  }

  TextTable kills() {
    TextTable table =
        new TextTable()
            .left("victim")
            .left("cgroup")
            .left("killer")
            .right("virtual time")
            .right("resident")
            .right("in swap")
            .right("oom_score_adj");
    for (Victim victim : summary.memory().killed()) {
      table.row(
          victim.process(),
          victim.memberOf().isEmpty() ? "/" : victim.memberOf(),
          victim.killer(),
          Timeline.when(victim.atNanos()),
          Sizes.inWords(victim.residentPages()),
          Sizes.inWords(victim.swappedPages()),
          victim.oomScoreAdj());
    }
    return table;
  }

  String groupsTitle() {
    return "cgroups ("
        + (all || groups.size() <= MOST_GROUPS
            ? ""
            : "the " + MOST_GROUPS + " of " + groups.size() + " with the most pressure; ")
        + "pressure as a share of the run, memory.events since boot)";
  }

  /** Each cgroup by its path, after its parent. */
  TextTable groups() {
    Map<String, ToLongFunction<GroupEvents>> events = events();
    TextTable table = new TextTable();
    if (events.isEmpty() && !hasStallsOrDepth()) {
      return table;
    }
    table.left("cgroup").right("memory.current").right("some").right("full");
    events.keySet().forEach(table::right);
    Map<String, String> parents = new HashMap<>();
    groups.forEach(group -> parents.put(group.name(), group.parent()));
    List<Group> shown = new ArrayList<>(groups);
    if (!all && shown.size() > MOST_GROUPS) {
      shown.sort(Comparator.comparingLong(group -> -group.pressure().someNanos()));
      shown.subList(MOST_GROUPS, shown.size()).clear();
    }
    // The separator sorts before every character of a name, so that a subtree stays together.
    shown.sort(Comparator.comparing(group -> path(group.name(), parents).replace('/', '\0')));
    for (Group group : shown) {
      List<Object> cells = new ArrayList<>();
      cells.add(path(group.name(), parents));
      cells.add(Sizes.inWords(group.currentPages()));
      cells.add(Figures.percent(group.pressure().someShare()));
      cells.add(Figures.percent(group.pressure().fullShare()));
      events.values().forEach(event -> cells.add(event.applyAsLong(group.events())));
      table.row(cells.toArray());
    }
    return table;
  }

  /**
   * The tasks that waited. A run without stalls or a timeline has this table only with {@code all}.
   */
  TextTable stalls(List<Summary.Task> tasks) {
    TextTable table =
        new TextTable()
            .left("task")
            .times("stall time (PSI)")
            .right("stall share")
            .times("total wait time")
            .right("wait share");
    if (!all
        && summary.timeline().isEmpty()
        && tasks.stream().allMatch(task -> task.stallNanos() == 0)) {
      return table;
    }
    for (Summary.Task task : tasks) {
      if (task.waitNanos() > 0) {
        table.row(
            task.fullName(),
            task.stallNanos(),
            Figures.percent(PressureSummary.share(task.stallNanos(), task.nanos())),
            task.waitNanos(),
            Figures.percent(PressureSummary.share(task.waitNanos(), task.nanos())));
      }
    }
    return table;
  }

  private boolean hasStallsOrDepth() {
    return groups.stream()
        .anyMatch(group -> group.pressure().someNanos() > 0 || !group.parent().isEmpty());
  }

  /** The columns of {@code memory.events} to show, by the kernel's names. */
  private Map<String, ToLongFunction<GroupEvents>> events() {
    Map<String, ToLongFunction<GroupEvents>> events = new LinkedHashMap<>();
    events.put("low", GroupEvents::low);
    events.put("high", GroupEvents::high);
    events.put("max", GroupEvents::max);
    events.put("oom", GroupEvents::oom);
    events.put("oom_kill", GroupEvents::oomKill);
    events.put("oom_group_kill", GroupEvents::oomGroupKill);
    if (!all) {
      events
          .values()
          .removeIf(
              event -> groups.stream().allMatch(group -> event.applyAsLong(group.events()) == 0));
    }
    return events;
  }

  private static String path(String name, Map<String, String> parents) {
    return name.isEmpty() ? "" : path(parents.getOrDefault(name, ""), parents) + "/" + name;
  }
}
