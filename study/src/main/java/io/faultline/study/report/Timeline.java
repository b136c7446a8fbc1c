package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Quantity.NANOS;

import io.faultline.actors.daemon.Inaction;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.config.GroupTree;
import io.faultline.protocol.OomMessage.Killer;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import io.faultline.study.report.Thrashing.Period;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Tells when a run thrashed and who was killed, in at most {@link #MOST_ENTRIES} entries. Each
 * daemon that killed nothing adds one.
 */
final class Timeline {

  static final String TITLE = "timeline";
  static final int MOST_ENTRIES = 8;

  private static final int MOST_PERIODS = 2;

  /**
   * An element of {@code timeline} in {@code summary.json}.
   *
   * @param atNanos from the start of the measured phase, so below 0 in the setup phase
   * @param event {@code pressure-rose}, {@code pressure-fell}, {@code more-pressure}, {@code kill},
   *     {@code more-kills}, {@code end} or {@code no-kill}
   * @param cgroup the cgroup that it is about; empty for the machine
   */
  record Entry(@Measured(NANOS) long atNanos, String event, String cgroup, String text) {

    /** The entry with its time, for a list of sentences. */
    String sentences() {
      return (atNanos < 0 ? "In the setup phase" : "At " + when(atNanos)) + ": " + text;
    }
  }

  private final MachineReport report;
  private final GroupTree tree;
  private final Thrashing thrashing;
  private final List<Kill> kills;

  private Timeline(MachineReport report) {
    this.report = report;
    this.tree = report.experiment().groupTree();
    this.thrashing = new Thrashing(report.pressure(), tree, report.virtualNanos());
    this.kills = Kill.of(report.killed());
  }

  /** The entries in the order of time; none without thrashing, a kill or a daemon that can kill. */
  static List<Entry> of(MachineReport report) {
    Timeline timeline = new Timeline(report);
    List<Entry> entries = new ArrayList<>(timeline.entries());
    for (Killer daemon : Killer.values()) {
      timeline.noKill(daemon).ifPresent(entries::add);
    }
    return entries;
  }

  /** A time in a table. */
  static String when(long atNanos) {
    return atNanos < 0 ? "setup" : Figures.duration(atNanos);
  }

  static TextTable table(List<Entry> entries) {
    TextTable table = new TextTable().right("").left("");
    entries.forEach(entry -> table.row(when(entry.atNanos()), entry.text()));
    return table;
  }

  private List<Entry> entries() {
    List<Period> periods = thrashing.periods();
    if (periods.isEmpty() && kills.isEmpty()) {
      return List.of();
    }
    List<Entry> entries = new ArrayList<>();
    List<Entry> falls = new ArrayList<>();
    List<Period> told = periods.subList(0, Math.min(MOST_PERIODS, periods.size()));
    boolean lasts = false;
    for (Period period : told) {
      entries.add(rise(period));
      if (endOf(period) < report.virtualNanos()) {
        falls.add(fall(period, periods));
      } else {
        lasts = true;
      }
    }
    if (periods.size() > told.size()) {
      entries.add(morePressure(periods.subList(told.size(), periods.size())));
    }
    boolean hasEnd = lasts || kills.isEmpty();
    entries.addAll(kills(MOST_ENTRIES - entries.size() - falls.size() - (hasEnd ? 1 : 0)));
    entries.addAll(falls); // after a kill at the same time
    if (hasEnd) {
      entries.add(end(lasts));
    }
    entries.sort(Comparator.comparingLong(Entry::atNanos));
    return entries;
  }

  private Entry rise(Period period) {
    long from = thrashing.startOf(period.first());
    long nanos = thrashing.startOf(period.end()) - from;
    return new Entry(
        from,
        "pressure-rose",
        name(period.group()),
        "Memory pressure rose %s to %s (full: %s). %s%s"
            .formatted(
                where(period.group()),
                Figures.percent(PressureSummary.share(period.stalls().someNanos(), nanos)),
                Figures.percent(PressureSummary.share(period.stalls().fullNanos(), nanos)),
                new StallCauses(report, tree, period.group())
                    .sentences(
                        period.stalls().causes(),
                        thrashing.during(period, GroupTree.ROOT).causes()),
                mostStalled(period)));
  }

  /** Gives the mean pressure from the end of a period to the cgroup's next one. */
  private Entry fall(Period period, List<Period> periods) {
    int next = report.pressure().machine().samples().size();
    for (Period other : periods) {
      if (other.group() == period.group() && other.first() >= period.end()) {
        next = Math.min(next, other.first());
      }
    }
    long nanos = thrashing.startOf(next) - thrashing.startOf(period.end());
    long some = thrashing.sum(period.group(), period.end(), next).someNanos();
    return new Entry(
        endOf(period),
        "pressure-fell",
        name(period.group()),
        nanos == 0
            ? "Memory pressure fell %s.".formatted(where(period.group()))
            : "Memory pressure fell %s to %s."
                .formatted(
                    where(period.group()), Figures.percent(PressureSummary.share(some, nanos))));
  }

  /** Names the child cgroup with the highest pressure, where none explains the period alone. */
  private String mostStalled(Period period) {
    Comparator<Integer> bySome =
        Comparator.comparingLong(child -> thrashing.during(period, child).someNanos());
    int group = period.group();
    while (!tree.children(group).isEmpty()) {
      int child = tree.children(group).stream().max(bySome).orElseThrow();
      if (thrashing.during(period, child).someNanos() == 0) {
        break;
      }
      group = child;
    }
    return group == period.group() ? "" : " Of its cgroups, " + name(group) + " stalled most.";
  }

  /** A kill near the end of a period gives its end more exactly than the samples do. */
  private long endOf(Period period) {
    long end = thrashing.startOf(period.end());
    long exact = -1;
    for (Kill kill : kills) {
      long at = kill.first().atNanos();
      if (Math.abs(at - end) < report.pressure().sampleNanos()
          && at > thrashing.startOf(period.first())) {
        exact = at;
      }
    }
    return exact < 0 ? end : exact;
  }

  private Entry morePressure(List<Period> others) {
    Period first = others.stream().min(Comparator.comparingInt(Period::first)).orElseThrow();
    return new Entry(
        thrashing.startOf(first.first()),
        "more-pressure",
        name(first.group()),
        (others.size() == 1
                ? "Another period with less stall time began "
                : "The first of " + others.size() + " other periods with less stall time began ")
            + where(first.group())
            + ".");
  }

  private List<Entry> kills(int room) {
    int told = kills.size() <= room ? kills.size() : room - 1;
    List<Entry> entries = new ArrayList<>();
    for (Kill kill : kills.subList(0, told)) {
      entries.add(
          new Entry(kill.first().atNanos(), "kill", kill.first().memberOf(), kill.sentences()));
    }
    List<Kill> others = kills.subList(told, kills.size());
    if (!others.isEmpty()) {
      entries.add(
          new Entry(
              others.get(0).first().atNanos(),
              "more-kills",
              "",
              others.stream().mapToInt(kill -> kill.victims().size()).sum()
                  + " more processes were killed from here on. The table of kills lists them."));
    }
    return entries;
  }

  private Entry end(boolean underPressure) {
    return new Entry(
        report.virtualNanos(),
        "end",
        "",
        (underPressure ? "The run ended while the pressure was still high." : "The run ended.")
            + (kills.isEmpty() ? " No process was killed." : ""));
  }

  private Optional<Entry> noKill(Killer daemon) {
    return report.inactions().stream()
        .filter(reason -> reason.daemon() == daemon)
        .map(Inaction.Reason::why)
        .reduce((one, other) -> one + ", and because " + other)
        .map(
            why ->
                "%s %s because %s."
                    .formatted(
                        Kill.subject(daemon),
                        daemon == Killer.KUBELET ? "evicted no pod" : "killed nothing",
                        why))
        .map(text -> new Entry(report.virtualNanos(), "no-kill", "", text));
  }

  private String where(int group) {
    return group == GroupTree.ROOT ? "on the machine" : "in cgroup " + name(group);
  }

  private String name(int group) {
    return group == GroupTree.ROOT ? "" : report.experiment().groups().get(group - 1).name();
  }
}
