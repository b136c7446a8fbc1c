package io.faultline.actors.swap;

import io.faultline.protocol.SwapFault;
import java.util.Arrays;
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

  /** The slots whose pages faults wait for, in no order; and for each who waits, latest first. */
  private long[] entries = new long[16];

  private @Nullable Waiter[] waiters = new Waiter[16];
  private int count;

  PageWaiters(SlotTable slots) {
    this.slots = slots;
  }

  void add(SwapFault fault, boolean major, boolean runs) {
    long entry = fault.entry();
    if (slots.awaited(entry)) {
      int place = placeOf(entry);
      waiters[place] = new Waiter(fault, major, runs, waiters[place]);
      return;
    }
    slots.setAwaited(entry);
    if (count == waiters.length) {
      waiters = Arrays.copyOf(waiters, 2 * count);
      entries = Arrays.copyOf(entries, 2 * count);
    }
    entries[count] = entry;
    waiters[count++] = new Waiter(fault, major, runs, null);
  }

  /** The faults that wait for a page, latest first; they wait no longer. */
  @Nullable Waiter take(long entry) {
    if (!slots.awaited(entry)) {
      return null;
    }
    slots.clearAwaited(entry);
    int place = placeOf(entry);
    Waiter taken = waiters[place];
    waiters[place] = waiters[--count];
    entries[place] = entries[count];
    waiters[count] = null;
    return taken;
  }

  private int placeOf(long entry) {
    int place = 0;
    while (entries[place] != entry) {
      place++;
    }
    return place;
  }
}
