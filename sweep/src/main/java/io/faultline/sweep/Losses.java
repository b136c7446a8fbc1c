package io.faultline.sweep;

import io.faultline.sweep.SweepEvent.RunsBegun;
import io.faultline.sweep.SweepEvent.RunsLost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the journal knows about the runs of the current sweep that may have ended their nodes. */
final class Losses {

  private final Map<Integer, Integer> counts = new TreeMap<>();
  private final List<List<String>> barred = new ArrayList<>();
  private final Set<Integer> begun = new TreeSet<>();
  private String start = "";

  /**
   * This in a snapshot.
   *
   * @param lost has a point once for each time that it was lost
   */
  record Stored(RunsLost lost, RunsBegun begun) {}

  void apply(RunsBegun event) {
    start = event.start();
    begun.clear();
    begun.addAll(event.points());
  }

  void apply(RunsLost event) {
    for (int point : event.points()) {
      counts.merge(point, 1, Integer::sum);
      begun.remove(point);
    }
    barred.addAll(event.barred());
  }

  /** A run that was given up keeps its count, which tells against its classes. */
  void done(int point) {
    begun.remove(point);
    if (of(point) < PointRunner.MOST_ATTEMPTS) {
      counts.remove(point);
    }
  }

  /** Forgets all that depends on the numbers of the points. */
  void renumber() {
    counts.clear();
    begun.clear();
  }

  void clear() {
    renumber();
    barred.clear();
  }

  /** How often a node was lost with this point. */
  int of(int point) {
    return counts.getOrDefault(point, 0);
  }

  Set<Integer> points() {
    return Collections.unmodifiableSet(counts.keySet());
  }

  List<List<String>> barred() {
    return List.copyOf(barred);
  }

  /** The last such event, without the points that have been done or lost since. */
  RunsBegun begun() {
    return new RunsBegun(start, List.copyOf(begun));
  }

  Stored stored() {
    List<Integer> lost = new ArrayList<>();
    counts.forEach((point, count) -> lost.addAll(Collections.nCopies(count, point)));
    return new Stored(new RunsLost(lost, barred), begun());
  }
}
