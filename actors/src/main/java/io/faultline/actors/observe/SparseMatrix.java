package io.faultline.actors.observe;

import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Counts by row and column, of which most stay 0. */
final class SparseMatrix {

  private final Blocks<@Nullable SparseCounts[]> rows = new Blocks<>();

  long get(int row, int column) {
    SparseCounts counts = row(row);
    return counts == null ? 0 : counts.get(column);
  }

  /** The columns in which a row has a count, ascending. */
  int[] columns(int row) {
    SparseCounts counts = row(row);
    return counts == null
        ? new int[0]
        : IntStream.iterate(
                counts.next(0), column -> column >= 0, column -> counts.next(column + 1))
            .toArray();
  }

  /** All of a row added up. */
  long sum(int row) {
    SparseCounts counts = row(row);
    return counts == null ? 0 : counts.sum();
  }

  private @Nullable SparseCounts row(int row) {
    @Nullable SparseCounts[] block = rows.of(row);
    return block == null ? null : block[row & (Blocks.SIZE - 1)];
  }

  void add(int row, int column, long more) {
    ofRow(row).add(column, more);
  }

  private SparseCounts ofRow(int row) {
    @Nullable SparseCounts[] block = rows.of(row);
    if (block == null) {
      block = new SparseCounts[Blocks.SIZE];
      rows.put(row, block);
    }
    SparseCounts counts = block[row & (Blocks.SIZE - 1)];
    if (counts == null) {
      counts = new SparseCounts();
      block[row & (Blocks.SIZE - 1)] = counts;
    }
    return counts;
  }

  /** Adds all counts to those of another. */
  void addTo(SparseMatrix sums) {
    for (int first = rows.next(0); first >= 0; first = rows.next(first + Blocks.SIZE)) {
      @Nullable SparseCounts[] block = Objects.requireNonNull(rows.of(first));
      for (int i = 0; i < Blocks.SIZE; i++) {
        SparseCounts counts = block[i];
        if (counts != null) {
          counts.addTo(sums.ofRow(first + i), 1);
        }
      }
    }
  }

  /** Adds all rows to an array with a sum for each column. */
  void addTo(long[] sums) {
    for (int first = rows.next(0); first >= 0; first = rows.next(first + Blocks.SIZE)) {
      for (SparseCounts counts : Objects.requireNonNull(rows.of(first))) {
        if (counts != null) {
          counts.addTo(sums);
        }
      }
    }
  }
}
