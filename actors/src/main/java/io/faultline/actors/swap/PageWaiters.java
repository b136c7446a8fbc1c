package io.faultline.actors.swap;

import io.faultline.protocol.SwapFault;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The faults that wait for cached pages, by slot ({@code folio_waitqueue}). */
final class PageWaiters {

  /**
   * A fault that waits for a page to be read.
   *
   * @param runs whether its task keeps its processor meanwhile
   */
  record Waiter(SwapFault fault, boolean major, boolean runs, @Nullable Waiter next) {}

  private final SlotTable slots;

  /** A slot whose page faults wait for. */
  private static final class Awaited {
    final long entry;
    @Nullable Waiter latest;
    @Nullable Awaited nextInBucket;

    Awaited(long entry) {
      this.entry = entry;
    }
  }

  /** A hash table like {@code folio_wait_table}. Its length is a power of two. */
  private @Nullable Awaited[] buckets = new Awaited[16];

  private int count;

  PageWaiters(SlotTable slots) {
    this.slots = slots;
  }

  void add(SwapFault fault, boolean major, boolean runs) {
    long entry = fault.entry();
    if (!slots.awaited(entry)) {
      slots.setAwaited(entry);
      if (++count > buckets.length) {
        grow();
      }
      link(new Awaited(entry));
    }
    Awaited awaited = Objects.requireNonNull(buckets[bucket(entry)]);
    while (awaited.entry != entry) {
      awaited = Objects.requireNonNull(awaited.nextInBucket);
    }
    awaited.latest = new Waiter(fault, major, runs, awaited.latest);
  }

  /** The faults that wait for a page, latest first; they wait no longer. */
  @Nullable Waiter take(long entry) {
    if (!slots.awaited(entry)) {
      return null;
    }
    slots.clearAwaited(entry);
    count--;
    Awaited before = null;
    Awaited awaited = Objects.requireNonNull(buckets[bucket(entry)]);
    while (awaited.entry != entry) {
      before = awaited;
      awaited = Objects.requireNonNull(awaited.nextInBucket);
    }
    if (before == null) {
      buckets[bucket(entry)] = awaited.nextInBucket;
    } else {
      before.nextInBucket = awaited.nextInBucket;
    }
    return awaited.latest;
  }

  private int bucket(long entry) {
    return (Long.hashCode(entry) * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(buckets.length - 1);
  }

  private void link(Awaited awaited) {
    int bucket = bucket(awaited.entry);
    awaited.nextInBucket = buckets[bucket];
    buckets[bucket] = awaited;
  }

  private void grow() {
    @Nullable Awaited[] old = buckets;
    buckets = new Awaited[2 * old.length];
    for (Awaited first : old) {
      for (Awaited each = first; each != null; ) {
        Awaited next = each.nextInBucket;
        link(each);
        each = next;
      }
    }
  }
}
