package io.faultline.actors.machine;

import io.faultline.actors.readahead.VirtualPages;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseInts;
import java.util.List;

/** The page that was last unmapped to each slot. A machine has this table only if somebody asks. */
final class SlotPages {

  /** By area and slot: the virtual page number, or 0 if no page has had the slot. */
  private final SparseInts[] owners = SparseInts.tables(SwapEntry.MAX_AREAS);

  SlotPages(List<VmaState> vmas) {
    for (VmaState vma : vmas) {
      vma.tellSlotsTo((entry, page) -> own(entry, vma.vma(), page));
      for (int page = 0; page < vma.table().pages(); page++) {
        if (vma.table().entry(page) != SwapEntry.NONE) {
          own(vma.table().entry(page), vma.vma(), page);
        }
      }
    }
  }

  private synchronized void own(long entry, int vma, int page) {
    owners[SwapEntry.area(entry)].setLong(SwapEntry.slot(entry), VirtualPages.of(vma, page));
  }

  /** The page of a slot, as {@link VirtualPages} numbers it; 0 if there is none. */
  synchronized long of(int area, long slot) {
    return slot < 1 || slot > Integer.MAX_VALUE ? 0 : owners[area].getLong(slot);
  }
}
