package io.faultline.actors.machine;

import io.faultline.actors.readahead.VirtualPages;
import io.faultline.actors.swap.SlotTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.SwapEntry;
import java.util.Arrays;
import java.util.List;

/** The page that was last unmapped to each slot. A machine has this table only if somebody asks. */
final class SlotPages {
  private final SlotTable slots;

  /** By area and slot: the virtual page number, or 0 if no page has had the slot. */
  private final long[][] owners = new long[SwapEntry.MAX_AREAS][0];

  SlotPages(List<VmaState> vmas, SlotTable slots) {
    this.slots = slots;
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
    int area = SwapEntry.area(entry);
    int slot = SwapEntry.slot(entry);
    if (slot >= owners[area].length) {
      owners[area] = Arrays.copyOf(owners[area], (int) Math.min(2L * slot, slots.areaPages(entry)));
    }
    owners[area][slot] = VirtualPages.of(vma, page);
  }

  /** The page of a slot, as {@link VirtualPages} numbers it; 0 if there is none. */
  synchronized long of(int area, long slot) {
    return slot < 1 || slot >= owners[area].length ? 0 : owners[area][(int) slot];
  }
}
