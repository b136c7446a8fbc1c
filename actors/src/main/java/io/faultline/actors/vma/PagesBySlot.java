package io.faultline.actors.vma;

import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseInts;

/**
 * Which page of a VMA is on which slot of one area: saves the emulation the search through the page
 * table that {@code unuse_mm} makes for every slot. It may name a page that has left its slot
 * since, never miss one that is there.
 */
final class PagesBySlot {

  private final int area;

  /** By slot: one more than the page. */
  private final SparseInts pages = new SparseInts();

  /** The pages of a table, those mapped included whose slot is still kept. */
  PagesBySlot(PageTable table, int area) {
    this.area = area;
    for (int page = 0; page < table.pages(); page++) {
      put(table.entry(page), page);
    }
  }

  int area() {
    return area;
  }

  /** A page has gone to a slot. */
  void put(long entry, int page) {
    if (entry == SwapEntry.NONE || SwapEntry.area(entry) != area) {
      return;
    }
    pages.set(SwapEntry.slot(entry), page + 1);
  }

  /** The page that was last seen on a slot, -1 if none was. */
  int page(long entry) {
    return pages.get(SwapEntry.slot(entry)) - 1;
  }
}
