package io.faultline.app.record;

import io.faultline.app.record.GuestWorkload.Measured;
import io.faultline.app.record.TimedRun.ProcessTime;
import io.faultline.config.ProcessSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The results of one run among the lines of a guest's console. */
final class GuestConsole {

  private final String id;
  private final List<String> lines;

  GuestConsole(String console, String id) {
    this.id = id;
    this.lines =
        console
            .lines()
            .dropWhile(line -> !line.equals("RUN " + id))
            .skip(1)
            .takeWhile(line -> !line.startsWith("RUN "))
            .toList();
  }

  /** The values of {@link TimedRun#COUNTERS}. */
  Map<String, Long> counters() {
    Map<String, Long> counters = new HashMap<>();
    TimedRun.COUNTERS.forEach(name -> counters.put(name, 0L));
    all("RESULT", 1)
        .get(0)
        .forEach(
            (name, value) ->
                counters.computeIfPresent(
                    name.startsWith("allocstall_") ? "allocstall" : name,
                    (known, sum) -> sum + Math.max(0, value)));
    return counters;
  }

  /** The times of the processes, as {@link ProcessTime} defines them. */
  List<ProcessTime> processes(List<ProcessSpec> specs, Map<Integer, Measured> tasks) {
    Map<String, ProcessTime> times = new TreeMap<>();
    for (Map<String, Long> result : all("TASK", tasks.size())) {
      Measured measured = tasks.get((int) value(result, "index"));
      if (measured == null || value(result, "wrong") > 0) {
        throw new GuestFailure("in run " + id + ", a page did not hold what was written to it");
      }
      boolean background = measured.task().background();
      double scale = background ? 1e6 / Math.max(1, value(result, "accesses")) : 1;
      ProcessTime time =
          new ProcessTime(
              measured.process().name() + (background ? TimedRun.BACKGROUND : ""),
              Math.round(scale * value(result, "elapsed")),
              value(result, "cpu"),
              value(result, "major"),
              value(result, "killed") > 0);
      times.merge(time.name(), time, GuestConsole::together);
    }
    for (Map<String, Long> killed : all("KILLED", 0)) {
      ProcessSpec process = specs.get((int) value(killed, "index"));
      if (process.tasks().isEmpty()) {
        times.put(process.name(), new ProcessTime(process.name(), 0, 0, 0, true));
      }
    }
    return List.copyOf(times.values());
  }

  private static ProcessTime together(ProcessTime one, ProcessTime other) {
    return new ProcessTime(
        one.name(),
        Math.max(one.elapsedNanos(), other.elapsedNanos()),
        one.cpuNanos() + other.cpuNanos(),
        one.majorFaults() + other.majorFaults(),
        one.killed());
  }

  private static long value(Map<String, Long> result, String key) {
    return Math.max(0, result.getOrDefault(key, 0L));
  }

  /** The lines of a kind. A complete one ends with a dot. */
  private List<Map<String, Long>> all(String kind, int atLeast) {
    List<Map<String, Long>> found = new ArrayList<>();
    for (String line : lines) {
      List<String> words = TimedRun.words(line);
      if (line.startsWith(kind + " ") && line.endsWith(" .")) {
        Map<String, Long> values = new HashMap<>();
        for (String word : words) {
          if (word.matches("\\w+=-?[0-9]{1,18}")) {
            int equals = word.indexOf('=');
            values.put(word.substring(0, equals), Long.parseLong(word.substring(equals + 1)));
          }
        }
        found.add(values);
      }
    }
    if (found.size() < atLeast) {
      throw new GuestFailure("the guest printed no complete result for run " + id);
    }
    return found;
  }
}
