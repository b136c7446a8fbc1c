package io.faultline.sweep;

import io.faultline.sweep.SweepEvent.ColumnsFound;
import io.faultline.sweep.SweepEvent.PointDone;
import io.faultline.sweep.SweepEvent.PointsDone;
import io.faultline.sweep.SweepEvent.ResultDropped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What one write to the journal holds, which nobody has applied yet. */
final class Entries {

  /**
   * What an event of several rows takes at most, in bytes, by an estimate that is twice what it is:
   * a page has room for it, and the journal does not compress it, which would cost more time than
   * everything else.
   */
  private static final long EVENT_BYTES = 32 * 1024;

  private final SweepState state;
  private final List<SweepEvent> events = new ArrayList<>();
  private final List<String[]> found = new ArrayList<>();
  private final Set<Integer> points = new HashSet<>();
  private List<PointDone> together = new ArrayList<>();
  private long bytes;

  Entries(SweepState state) {
    this.state = state;
  }

  /** Whether this or the journal has a row of that point. */
  boolean isDone(int point) {
    return state.isDone(point) || points.contains(point);
  }

  /** Notes the row of a point that is not done. */
  void add(PointRow row, PointRun run) {
    PointDone done = PointDone.of(row, row.failed() ? 0 : columns(row.metrics()), run);
    long more = Frame.mostBytes(row, run);
    if (bytes + more > EVENT_BYTES) {
      endEvent();
    }
    together.add(done);
    bytes += more;
    points.add(row.point());
  }

  /** Notes that a result came late. */
  void drop(int point, PointRun run) {
    note(new ResultDropped(point, run));
  }

  /** Notes an event that has no row. */
  void note(SweepEvent event) {
    endEvent();
    events.add(event);
  }

  private void endEvent() {
    if (!together.isEmpty()) {
      events.add(new PointsDone(together));
      together = new ArrayList<>();
      bytes = 0;
    }
  }

  private int columns(String[] metrics) {
    int known = state.columns(metrics);
    if (known >= 0) {
      return known;
    }
    int before = state.columns().size();
    for (int i = 0; i < found.size(); i++) {
      if (Arrays.equals(found.get(i), metrics)) {
        return before + i;
      }
    }
    endEvent();
    found.add(metrics);
    events.add(new ColumnsFound(metrics));
    return before + found.size() - 1;
  }

  /** The events, in their order; nothing may be added any more. */
  List<SweepEvent> events() {
    endEvent();
    return events;
  }

  /** The points that this has rows of. */
  Set<Integer> points() {
    return points;
  }
}
