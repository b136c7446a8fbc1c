package io.faultline.study.report;

import io.faultline.study.output.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the tasks with a duration got done, and how many calls a loop of calls made. */
final class ThroughputText {
  private static final int MOST_LINES = 4;

  private ThroughputText() {}

  /** A line for each such task, or for all of its copies together. Accesses come before calls. */
  static List<String> lines(Summary summary) {
    Map<List<?>, List<Summary.Task>> copies = new LinkedHashMap<>();
    summary.tasks().stream()
        .filter(task -> (task.timed() || task.calls() != null) && task.nanos() > 0)
        .sorted(Comparator.comparing((Summary.Task task) -> task.calls() != null))
        .forEach(
            task ->
                copies
                    .computeIfAbsent(
                        List.of(starred(task), task.calls() != null), any -> new ArrayList<>())
                    .add(task));
    List<String> lines =
        new ArrayList<>(
            copies.values().stream().limit(MOST_LINES).map(ThroughputText::line).toList());
    if (copies.size() > MOST_LINES) {
      lines.add("The full report has the counts of the other tasks.");
    }
    return lines;
  }

  private static String starred(Summary.Task task) {
    return task.fullName().replaceAll("-[0-9]+(?=\\.|$)", "-*");
  }

  private static String line(List<Summary.Task> tasks) {
    Summary.Task first = tasks.get(0);
    double perSecond =
        tasks.stream().mapToDouble(task -> 1e9 * operations(task) / task.nanos()).sum();
    long done = tasks.stream().mapToLong(ThroughputText::operations).sum();
    double passes =
        tasks.stream().mapToDouble(task -> Objects.requireNonNullElse(task.passes(), 0.0)).sum();
    String unit = first.calls() == null ? "accesses" : "calls";
    return "%s made %s in %s, or %s %s per second."
        .formatted(
            tasks.size() == 1
                ? first.fullName()
                : "Together, the " + tasks.size() + " tasks " + starred(first),
            first.calls() == null ? progress(passes, done) : Figures.count(done, "call"),
            Figures.duration(tasks.stream().mapToLong(Summary.Task::nanos).max().orElseThrow()),
            Figures.rate(Math.round(1000 * perSecond), 1_000_000_000_000L),
            unit);
  }

  /** A small part of one pass is easier to read as a number of accesses. */
  private static String progress(double passes, long accesses) {
    return passes < 0.1
        ? accesses + (accesses == 1 ? " access" : " accesses")
        : Figures.decimal(passes, passes < 10 ? 2 : 1) + " passes";
  }

  private static long operations(Summary.Task task) {
    return Objects.requireNonNullElse(task.calls(), task.accesses());
  }
}
