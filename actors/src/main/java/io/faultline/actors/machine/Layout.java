package io.faultline.actors.machine;

import io.faultline.actors.swap.HddSlots;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.ConfigError;
import io.faultline.protocol.SwapEntry;
import java.util.List;

/**
 * Where every page of every VMA lies on swap before the first phase: a recorded starting point,
 * taken instead of populating memory and pushing it out.
 *
 * @param entriesByVma for each VMA, in the order of the experiment, the swap entry of each page;
 *     {@link SwapEntry#NONE} for a page that was never touched
 * @param stillCached swap entries of pages that are in the swap cache still, written and unmapped,
 *     in the order in which they were written
 */
public record Layout(List<long[]> entriesByVma, long[] stillCached) {

  /** The layout's own copy of the list, not of the arrays. */
  public Layout {
    entriesByVma = List.copyOf(entriesByVma);
  }

  /** All pages are on swap alone. */
  public Layout(List<long[]> entriesByVma) {
    this(entriesByVma, new long[0]);
  }

  /** Puts all pages of a machine where this has them. */
  void putOnSwap(MachineState state) {
    if (state.experiment.usedSwap().isPresent()) {
      throw new ConfigError("used-swap cannot be combined with a recorded swap layout");
    }
    if (entriesByVma.size() != state.vmas.size()) {
      throw new IllegalArgumentException("a layout has entries for every VMA of its experiment");
    }

    for (int v = 0; v < state.vmas.size(); v++) {
      long[] entries = entriesByVma.get(v);
      for (int page = 0; page < entries.length; page++) {
        if (entries[page] != SwapEntry.NONE) {
          layOut(state, state.vmas.get(v), page, entries[page]);
        }
      }
    }
    resumeScans(state);
  }

  /** A linear scan for free slots continues behind the last slot that was laid out. */
  static void resumeScans(MachineState state) {
    for (int area = 0; area < state.areas.size(); area++) {
      if (state.slots.areas().slots(area).allocator() instanceof HddSlots hdd) {
        hdd.resumeAt(Math.max(1, state.swapCache.slots().bound(area)), 0);
      }
    }
  }

  static void layOut(MachineState state, VmaState vma, int page, long entry) {
    state.slots.areas().take(entry);
    store(state, vma, page, entry);
  }

  /** Puts a page into a slot that is allocated already. */
  static void store(MachineState state, VmaState vma, int page, long entry) {
    PageTable table = vma.table();
    table.layOut(page, entry);
    state.swapCache.charges().charge(vma.group(), 1);
    state
        .swapCache
        .slots()
        .layOut(entry, vma.group(), state.memory.groups().get(vma.group()).layOut());
    SwapDevices.AreaPlace area = state.areas.get(SwapEntry.area(entry));
    state
        .devices
        .get(area.device())
        .queue()
        .layOut(area.firstPage() + SwapEntry.slot(entry), table.tag(page));
  }

  /** Has the pages that are in the swap cache still be there as well. */
  void keepCached(MachineState state) {
    for (long entry : stillCached) {
      keepCached(state, entry);
    }
  }

  static void keepCached(MachineState state, long entry) {
    int group = state.swapCache.slots().group(entry);
    int frame = state.memory.layOutCached(group);
    state.swapCache.slots().layOutCached(entry, frame, state.swapDevices.content(entry));
  }
}
