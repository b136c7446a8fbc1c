package io.faultline.study.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tasks that do the same and whose names differ in their numbers alone, or one task.
 *
 * @param tasks at least one, the fastest first
 */
record AlikeTasks(List<Summary.Task> tasks) {

  /** Up to this many are quickly read one by one. */
  private static final int FEW = 5;

  /** The tasks of a run, in its order; each alone if all are asked for. */
  static List<AlikeTasks> of(Summary summary, boolean all) {
    Map<String, Long> counts =
        summary.tasks().stream()
            .collect(Collectors.groupingBy(AlikeTasks::kind, Collectors.counting()));
    Map<String, List<Summary.Task>> groups = new LinkedHashMap<>();
    for (Summary.Task task : summary.tasks()) {
      boolean alone = all || counts.getOrDefault(kind(task), 0L) <= FEW;
      groups
          .computeIfAbsent(alone ? task.fullName() : kind(task), key -> new ArrayList<>())
          .add(task);
    }
    groups.values().forEach(group -> group.sort(Comparator.comparingLong(Summary.Task::nanos)));
    return groups.values().stream().map(AlikeTasks::new).toList();
  }

  private static String kind(Summary.Task task) {
    return starred(task) + " " + task.pattern() + " " + task.write() + " " + task.background();
  }

  private static String starred(Summary.Task task) {
    // copies of p1 and copies of p2 stay apart
    String copy = task.process().replaceFirst("-[0-9]+$", "-*");
    String thread = task.name().replaceFirst("-[0-9]+$", "-*");
    return copy.equals(task.process()) && thread.equals(task.name())
        ? task.fullName().replaceAll("[0-9]+", "*")
        : copy + "." + thread;
  }

  boolean many() {
    return tasks.size() > 1;
  }

  String name() {
    return many() ? tasks.size() + " tasks " + starred(tasks.get(0)) : tasks.get(0).fullName();
  }

  String pattern() {
    return tasks.get(0).pattern();
  }

  /** Calls by window, of all together. */
  Map<String, Long> windows() {
    Map<String, Long> calls = new LinkedHashMap<>();
    tasks.forEach(
        task -> task.windows().forEach((window, count) -> calls.merge(window, count, Long::sum)));
    return calls;
  }

  /** The fastest, the median and the slowest, which stand for all. */
  Stream<Summary.Task> shown() {
    return IntStream.of(0, tasks.size() / 2, tasks.size() - 1).distinct().mapToObj(tasks::get);
  }
}
