package io.faultline.actors.observe;

import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts in virtual time, in at most 200 equal buckets. Their width is a power of two nanoseconds,
 * and doubles whenever the time is too long for them, so that it need not be known beforehand: from
 * 100 on are in use then. Not safe for use by several threads: it has one owner.
 */
final class TimeBuckets {

  /** Most buckets. */
  static final int MOST = 200;

  private static final int FINEST_SHIFT = 10;
  private static final long NOT_BEGUN = -1;

  private final Blocks<long[] @Nullable []> lanes = new Blocks<>();
  private int shift;
  private long first;

  /** Nothing counted yet. */
  TimeBuckets() {
    this(FINEST_SHIFT, NOT_BEGUN);
  }

  /**
   * Nothing counted yet, in buckets of a given width.
   *
   * @param shift base-2 logarithm of the width in nanoseconds
   * @param first number of the first bucket, in widths since virtual time 0
   */
  TimeBuckets(int shift, long first) {
    this.shift = shift;
    this.first = first;
  }

  /** The bucket of a time, which is at least that of every time before. */
  int bucket(long nanos) {
    long bucket = nanos >> shift;
    if (first == NOT_BEGUN) {
      first = bucket;
    }
    if (bucket - first >= MOST) {
      widenFor(bucket);
      bucket = nanos >> shift;
    }
    return (int) (bucket - first);
  }

  private void widenFor(long bucket) {
    int steps = 1;
    while ((bucket >> steps) - (first >> steps) >= MOST) {
      steps++;
    }
    long newFirst = first >> steps;
    for (int used = used(0); used >= 0; used = used(used + 1)) {
      long[] lane = Objects.requireNonNull(counts(used));
      for (int i = 0; i < MOST; i++) {
        long count = lane[i];
        if (count != 0) {
          lane[i] = 0;
          lane[(int) (((first + i) >> steps) - newFirst)] += count;
        }
      }
    }
    first = newFirst;
    shift += steps;
  }

  /**
   * Counts.
   *
   * @param bucket as {@link #bucket} said, after which no other was asked for
   */
  void add(int lane, int bucket, long count) {
    long[] counts = counts(lane);
    if (counts == null) {
      counts = begin(lane);
    }
    counts[bucket] += count;
  }

  private long[] begin(int lane) {
    long[] @Nullable [] block = lanes.of(lane);
    if (block == null) {
      block = new long[Blocks.SIZE][];
      lanes.put(lane, block);
    }
    long[] counts = new long[MOST];
    block[lane & (Blocks.SIZE - 1)] = counts;
    return counts;
  }

  private long @Nullable [] counts(int lane) {
    long[] @Nullable [] block = lanes.of(lane);
    return block == null ? null : block[lane & (Blocks.SIZE - 1)];
  }

  /** The first lane from a given one on in which anything was counted; -1 if there is none. */
  int used(int from) {
    for (int lane = lanes.next(from); lane >= 0; lane = lanes.next(lane)) {
      long[] @Nullable [] block = Objects.requireNonNull(lanes.of(lane));
      for (int i = lane & (Blocks.SIZE - 1); i < Blocks.SIZE; i++, lane++) {
        if (block[i] != null) {
          return lane;
        }
      }
    }
    return -1;
  }

  /** Base-2 logarithm of the width of a bucket in nanoseconds. */
  int shift() {
    return shift;
  }

  /** Virtual time at which the first bucket begins, in nanoseconds. */
  long firstNanos() {
    return first << shift;
  }

  /**
   * Adds a lane to one of another, whose buckets are at least as wide; what lies before that one's
   * first bucket is left out.
   */
  void addTo(TimeBuckets sum, int from, int to) {
    long[] counts = counts(from);
    if (counts == null) {
      return;
    }
    for (int i = 0; i < MOST; i++) {
      long nanos = (first + i) << shift;
      if (counts[i] != 0 && (nanos >> sum.shift) >= sum.first) {
        int bucket = sum.bucket(nanos);
        sum.add(to, bucket, counts[i]);
      }
    }
  }

  /** Counts of a lane, one a bucket up to a given number of buckets. */
  List<Long> lane(int lane, int buckets) {
    long[] counts = counts(lane);
    if (counts == null) {
      return Collections.nCopies(buckets, 0L);
    }
    return new AbstractList<>() {
      @Override
      public Long get(int bucket) {
        return counts[Objects.checkIndex(bucket, buckets)];
      }

      @Override
      public int size() {
        return buckets;
      }
    };
  }
}
