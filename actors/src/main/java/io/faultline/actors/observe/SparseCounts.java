package io.faultline.actors.observe;

import java.util.Objects;

/**
 * Counts by index of which most stay 0, as those of all tasks in the one VMA that few of them use.
 */
final class SparseCounts {

  private final Blocks<long[]> blocks = new Blocks<>();

  long get(int index) {
    long[] block = blocks.of(index);
    return block == null ? 0 : block[index & (Blocks.SIZE - 1)];
  }

  void add(int index, long more) {
    block(index)[index & (Blocks.SIZE - 1)] += more;
  }

  void set(int index, long count) {
    block(index)[index & (Blocks.SIZE - 1)] = count;
  }

  private long[] block(int index) {
    long[] block = blocks.of(index);
    if (block == null) {
      block = new long[Blocks.SIZE];
      blocks.put(index, block);
    }
    return block;
  }

  /** Adds all counts, so many times, to those of another. */
  void addTo(SparseCounts sums, int times) {
    for (int first = blocks.next(0); first >= 0; first = blocks.next(first + Blocks.SIZE)) {
      long[] block = Objects.requireNonNull(blocks.of(first));
      long[] into = sums.block(first);
      for (int i = 0; i < Blocks.SIZE; i++) {
        into[i] += times * block[i];
      }
    }
  }

  /** Adds all counts to an array that has room for those that are not 0. */
  void addTo(long[] sums) {
    for (int first = blocks.next(0); first >= 0; first = blocks.next(first + Blocks.SIZE)) {
      long[] block = Objects.requireNonNull(blocks.of(first));
      for (int i = 0; i < Blocks.SIZE && first + i < sums.length; i++) {
        sums[first + i] += block[i];
      }
    }
  }

  /** The first index from a given one on whose count is not 0; -1 if there is none. */
  int next(int from) {
    int index = blocks.next(from);
    while (index >= 0 && get(index) == 0) {
      index = blocks.next(index + 1);
    }
    return index;
  }

  /** All counts added up. */
  long sum() {
    long sum = 0;
    for (int first = blocks.next(0); first >= 0; first = blocks.next(first + Blocks.SIZE)) {
      for (long count : Objects.requireNonNull(blocks.of(first))) {
        sum += count;
      }
    }
    return sum;
  }
}
