package io.faultline.testkit;

import io.faultline.actors.machine.Inspection;

/** Where a page of a VMA is. */
public enum PageState {
  /** The PTE is empty. */
  UNTOUCHED,
  /** The PTE maps a frame. */
  MAPPED,
  /** It is being read, mapped or stored in zswap, so a fault on it has to wait. */
  LOCKED,
  /** It is in the swap cache, and is being written to its slot. */
  WRITEBACK,
  /** It is in the swap cache and up to date, so a fault on it reads nothing. */
  SWAP_CACHE,
  /** Only zswap has it. */
  ZSWAP,
  /** Only the swap device has it. */
  SWAP;

  static PageState of(Inspection.Page page) {
    if (!page.swapped()) {
      return page.mapped() ? MAPPED : UNTOUCHED;
    } else if (page.locked()) {
      return LOCKED;
    } else if (page.cached()) {
      return page.writeback() ? WRITEBACK : SWAP_CACHE;
    }
    return page.inZswap() ? ZSWAP : SWAP;
  }
}
