package io.faultline.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A place where a thread can be held. Each is just before the call of a kernel function, where the
 * thread has no spinlock, so that Linux can preempt it or put it to sleep.
 */
public enum PreemptionPoint {
  /** A fault has found an empty PTE (mm/memory.c). */
  DO_ANONYMOUS_PAGE,
  /** A fault has found a swap entry, and has not looked in the swap cache yet (mm/memory.c). */
  DO_SWAP_PAGE,
  /** The lookup has missed, and the window is not chosen yet (mm/swap_state.c). */
  SWAPIN_READAHEAD,
  /** The window is chosen and its hits are spent, but no slot is claimed (mm/swap_state.c). */
  READ_SWAP_CACHE_ASYNC,
  /** The pages of the window are charged and locked, but not read yet (mm/page_io.c). */
  SWAP_READ_FOLIO,
  /** The fault has its page locked and up to date, but has not mapped it (mm/memory.c). */
  PTE_OFFSET_MAP_LOCK,
  /** Reclaim has unmapped and locked a batch, and is about to compress it (mm/zswap.c). */
  ZSWAP_STORE,
  /** An entry is chosen for writeback, and its slot is not claimed yet (mm/zswap.c). */
  ZSWAP_WRITEBACK_ENTRY,
  /** The read of a page has begun, and the window's next slot is not claimed (mm/swap_state.c). */
  FOLIO_PUT,
  /** Reclaim is done with a folio, and has not looked at the next of its batch (mm/vmscan.c). */
  FOLIO_TRYLOCK,
  /** A hit or a miss has read the VMA's readahead word, and has not set it (mm/swap_state.c). */
  ATOMIC_LONG_SET,
  /**
   * A miss has taken the global hits, and has not stored its offset and window (mm/swap_state.c).
   */
  ATOMIC_SET;

  /**
   * Whether the point lies inside a step that the actors take at once unless a thread stops here.
   */
  public boolean isInner() {
    return this == FOLIO_PUT
        || this == FOLIO_TRYLOCK
        || this == ATOMIC_LONG_SET
        || this == ATOMIC_SET;
  }

  /** Whether a fault on tmpfs has a corresponding point (mm/shmem.c). */
  public boolean existsInShmem() {
    return switch (this) {
      case ZSWAP_STORE, ZSWAP_WRITEBACK_ENTRY, FOLIO_TRYLOCK, ATOMIC_LONG_SET -> false;
      default -> true;
    };
  }

  /** The name of the function. */
  public String function() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The point before a function; empty if there is none. */
  public static Optional<PreemptionPoint> before(String function) {
    return Arrays.stream(values()).filter(each -> each.function().equals(function)).findFirst();
  }
}
