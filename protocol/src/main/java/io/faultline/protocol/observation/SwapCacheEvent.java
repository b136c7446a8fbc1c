package io.faultline.protocol.observation;

import java.util.List;
import java.util.Optional;

/** An observation of the swap cache. Its actor is {@code swap-cache}. */
public interface SwapCacheEvent extends Observation {
  /**
   * A fault or swapoff looks for a page.
   *
   * @param cached whether the swap cache has the page, which may still be locked
   * @param readAheadBy the task that read the page ahead, if this is its first use
   */
  record Lookup(
      long nanos,
      String actor,
      String task,
      SwapPage page,
      boolean cached,
      Optional<String> readAheadBy)
      implements SwapCacheEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }

  /** A miss has claimed these pages. It reads them when it has their frames. */
  record SwapIn(long nanos, String actor, String task, List<SwapPage> pages)
      implements SwapCacheEvent {}

  /**
   * The swap cache gives a page to a task.
   *
   * @param slotKept whether the page stays in the swap cache
   */
  record Delivered(long nanos, String actor, String task, SwapPage page, boolean slotKept)
      implements SwapCacheEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }

  /**
   * Reclaim passes pages that it has unmapped. Those without a current copy on swap are written.
   */
  record SwapOut(long nanos, String actor, List<SwapPage> pages) implements SwapCacheEvent {}

  /** Nothing refers to the slot of a page any longer. */
  record SlotFreed(long nanos, String actor, SwapPage page) implements SwapCacheEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }
}
