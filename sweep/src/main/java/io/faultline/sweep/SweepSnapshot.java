package io.faultline.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@link SweepState} as it is stored: the plans, and one bit a point.
 *
 * @param sweeps every sweep that was submitted and not discarded, the current one last
 * @param sequenceNumber of the last event; the journal has every number from 1
 * @param done the points of the current sweep that are done, a bit each, 64 to a number
 * @param failed how many of them failed
 * @param dropped how many results came when their point was done already
 * @param workers those whose last result is known
 * @param lastPoints the point of that result
 * @param models the done points whose rows state their model; missing up to release 0.3.0
 */
record SweepSnapshot(
    List<Sweep> sweeps,
    long sequenceNumber,
    long[] done,
    int failed,
    int dropped,
    String[] workers,
    int[] lastPoints,
    List<ModelPoints> models) {

  /** Copies the list. */
  SweepSnapshot {
    sweeps = List.copyOf(sweeps);
    models = List.copyOf(Objects.requireNonNullElse(models, List.of()));
  }

  /** The points that one {@link Build} has made, and how many of them failed. */
  record ModelPoints(int results, @Nullable String build, long[] done, int failed) {}

  /** An {@link SweepEvent.OldRunsDiscarded} and its sequence number. */
  record Discard(long at, int kept, @Nullable String build) {

    boolean covers(long sequenceNumber, PointRun run) {
      return sequenceNumber < at && !run.states(new Build(kept, build));
    }
  }

  /**
   * A sweep and the events about it.
   *
   * @param first sequence number of its first event
   * @param last sequence number of its last event so far
   * @param complete whether every point is done
   * @param columns lists of metrics that its rows have
   * @param discards missing up to release 0.3.0
   */
  record Sweep(
      SweepPlan plan,
      long first,
      long last,
      boolean complete,
      List<String[]> columns,
      List<Discard> discards) {

    /** Copies the list. */
    Sweep {
      columns = List.copyOf(columns);
      discards = List.copyOf(Objects.requireNonNullElse(discards, List.of()));
    }

    Sweep upTo(long sequenceNumber, boolean nowComplete) {
      return new Sweep(plan, first, sequenceNumber, nowComplete, columns, discards);
    }

    Sweep withColumns(String[] metrics) {
      List<String[]> more = new ArrayList<>(columns);
      more.add(metrics);
      return new Sweep(plan, first, last, complete, more, discards);
    }

    Sweep with(Discard discard) {
      List<Discard> more = new ArrayList<>(discards);
      more.add(discard);
      return new Sweep(plan, first, last, complete, columns, more);
    }
  }
}
