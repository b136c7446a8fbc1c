package io.faultline.actors.observe;

import io.faultline.actors.observe.Collapse.Cause;
import io.faultline.actors.observe.Collapse.Rival;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts which other tasks interfered before the misses of one task. Tasks are ledger rows. */
public final class RivalCounts {

  private static final int MOST_RIVALS = 8;

  /** The tasks that last did something to a state. Its size bounds the cost of a miss. */
  public static final class Recent {
    private final int[] rows = new int[MOST_RIVALS];
    private int size;

    /** Moves a task to the front. */
    public void add(int row) {
      int at = 0;
      while (at < size && rows[at] != row) {
        at++;
      }
      at = Math.min(at, rows.length - 1);
      size = Math.max(size, at + 1);
      for (; at > 0; at--) {
        rows[at] = rows[at - 1];
      }
      rows[0] = row;
    }
  }

  private final SparseMatrix misses = new SparseMatrix();
  private final int own;

  /** Starts to count for the task with the given row. */
  public RivalCounts(int own) {
    this.own = own;
  }

  /** Counts a miss for a task, unless that is this task or {@link LedgerRows#NOBODY}. */
  public void add(Cause cause, int row) {
    if (row != own && row != LedgerRows.NOBODY) {
      misses.add(cause.ordinal(), row, 1);
    }
  }

  /** Counts a miss for each task that came after this one. */
  public void add(Cause cause, Recent recent) {
    for (int i = 0; i < recent.size && recent.rows[i] != own; i++) {
      add(cause, recent.rows[i]);
    }
  }

  /** The most frequent rivals for each cause. */
  public List<Rival> mostFrequent(LedgerRows rows) {
    return Stream.of(Cause.values())
        .flatMap(
            cause ->
                IntStream.of(misses.columns(cause.ordinal()))
                    .mapToObj(
                        row -> new Rival(rows.name(row), cause, misses.get(cause.ordinal(), row)))
                    .sorted(Comparator.comparingLong(Rival::misses).reversed())
                    .limit(MOST_RIVALS))
        .toList();
  }
}
