package io.faultline.actors.memory;

import java.util.Arrays;

/**
 * The {@code lru_add} batch: pages that are allocated but on no list yet. Here those that zswap
 * brings back to write them wait in it, since it matters for them: one whose write ends while it
 * waits is not put where reclaim looks first, as {@code folio_rotate_reclaimable} does with pages
 * on a list. Both of the kernel's LRUs have it.
 *
 * <p>Source: mm/swap.c [M].
 */
final class LruAddBatch {

  private final MemoryState state;
  private final LruPolicy lru;
  private final int[] waiting;

  /** All frames that have a place in the batch; those of faults are on their lists already. */
  private final int[] places;

  private int count;
  private int used;

  /**
   * An empty batch.
   *
   * @param size {@code PAGEVEC_SIZE}, at least 1
   */
  LruAddBatch(MemoryState state, LruPolicy lru, int size) {
    this.state = state;
    this.lru = lru;
    this.waiting = new int[size];
    this.places = new int[size];
  }

  /** Whether pages wait here at all. */
  boolean holds() {
    return waiting.length > 1;
  }

  /** Takes a page that has just been charged off its list, and lets it wait. */
  void add(int frame) {
    lru.heldBack(state.group(frame), frame);
    waiting[count++] = frame;
    takePlace(frame);
  }

  /** Whether the kernel would not have put a page on a list yet. */
  boolean has(int frame) {
    for (int i = 0; i < used; i++) {
      if (places[i] == frame) {
        return true;
      }
    }
    return false;
  }

  /** A page has been added that does not wait here, but takes a place. */
  void takePlace(int frame) {
    places[used++] = frame;
    if (used >= waiting.length) {
      addAll();
    }
  }

  /** A page that may wait here is gone. */
  void forget(int frame) {
    for (int i = 0; i < count; i++) {
      if (waiting[i] == frame) {
        System.arraycopy(waiting, i + 1, waiting, i, count - i - 1);
        count--;
        return;
      }
    }
  }

  /** {@code lru_add_drain}: all that wait go to their lists. */
  void drain() {
    addAll();
    lru.drain();
  }

  /** In the order in which they came. */
  void addAll() {
    used = 0;
    if (count == 0) {
      return;
    }
    for (int frame : Arrays.copyOf(waiting, count)) {
      lru.broughtBack(state.group(frame), frame);
    }
    count = 0;
  }
}
