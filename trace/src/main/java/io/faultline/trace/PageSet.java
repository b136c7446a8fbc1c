package io.faultline.trace;

import java.util.Arrays;

/** A set of pages that grows with those in it, however far apart they lie. */
final class PageSet {

  /** Pairs of a key, the number of 64 pages plus one, and a bit for each of them. */
  private long[] groups = new long[8];

  private int size;
  private int last;

  /** Adds a page and says whether it was new. */
  boolean add(long page) {
    long key = (page >>> 6) + 1;
    int at = last;
    if (groups[at] != key) {
      at = find(key);
      last = at;
    }
    long bit = 1L << page;
    if ((groups[at + 1] & bit) != 0) {
      return false;
    }
    groups[at + 1] |= bit;
    return true;
  }

  boolean contains(long page) {
    return (groups[slot(groups, (page >>> 6) + 1) + 1] & (1L << page)) != 0;
  }

  /** Removes the pages from {@code first} to before {@code end}, and returns how many it had. */
  long remove(long first, long end) {
    long firstKey = (first >>> 6) + 1;
    long lastKey = ((end - 1) >>> 6) + 1;
    long removed = 0;
    if (lastKey - firstKey < size) {
      for (long key = firstKey; key <= lastKey; key++) {
        removed += removeFromGroup(slot(groups, key), first, end);
      }
    } else {
      for (int at = 0; at < groups.length; at += 2) {
        if (groups[at] >= firstKey && groups[at] <= lastKey) {
          removed += removeFromGroup(at, first, end);
        }
      }
    }
    return removed;
  }

  private int removeFromGroup(int at, long first, long end) {
    long from = (groups[at] - 1) << 6;
    long bits =
        groups[at + 1]
            & (first > from ? -1L << first : -1L)
            & (end < from + Long.SIZE ? ~(-1L << end) : -1L);
    groups[at + 1] &= ~bits;
    return Long.bitCount(bits);
  }

  /** The number of pages in it. */
  long count() {
    long count = 0;
    for (int at = 1; at < groups.length; at += 2) {
      count += Long.bitCount(groups[at]);
    }
    return count;
  }

  private int find(long key) {
    int at = slot(groups, key);
    if (groups[at] == key) {
      return at;
    }
    if (4 * ++size > groups.length) {
      grow();
      at = slot(groups, key);
    }
    groups[at] = key;
    return at;
  }

  private static int slot(long[] groups, long key) {
    int at = (((int) ((key * 0x9E3779B97F4A7C15L) >>> 32)) << 1) & (groups.length - 1);
    while (groups[at] != 0 && groups[at] != key) {
      at = (at + 2) & (groups.length - 1);
    }
    return at;
  }

  private void grow() {
    long[] larger = new long[2 * groups.length];
    for (int i = 0; i < groups.length; i += 2) {
      if (groups[i] != 0) {
        int at = slot(larger, groups[i]);
        larger[at] = groups[i];
        larger[at + 1] = groups[i + 1];
      }
    }
    groups = larger;
  }

  /**
   * The pages in ranges, in ascending order: first, one past the last, and so on.
   *
   * @param gap so many pages that are not in the set part two ranges
   * @param within ranges, in ascending order: those of the result do not go beyond one; empty for
   *     no such bounds
   */
  long[] ranges(int gap, long[] within) {
    long[] ranges = new long[16];
    int used = 0;
    int bound = 0;
    for (long key : sortedKeys()) {
      long bits = groups[slot(groups, key) + 1];
      while (bits != 0) {
        int from = Long.numberOfTrailingZeros(bits);
        int run = Long.numberOfTrailingZeros(~(bits >>> from));
        long first = ((key - 1) << 6) + from;
        boolean apart = used == 0 || first - ranges[used - 1] >= gap;
        while (bound < within.length && within[bound + 1] <= first) {
          bound += 2;
          apart = true;
        }
        if (!apart) {
          ranges[used - 1] = first + run;
        } else {
          if (used == ranges.length) {
            ranges = Arrays.copyOf(ranges, 2 * used);
          }
          ranges[used++] = first;
          ranges[used++] = first + run;
        }
        bits = from + run == Long.SIZE ? 0 : bits & (-1L << (from + run));
      }
    }
    return Arrays.copyOf(ranges, used);
  }

  private long[] sortedKeys() {
    long[] keys = new long[size];
    int count = 0;
    for (int at = 0; at < groups.length; at += 2) {
      if (groups[at] != 0) {
        keys[count++] = groups[at];
      }
    }
    Arrays.sort(keys);
    return keys;
  }
}
