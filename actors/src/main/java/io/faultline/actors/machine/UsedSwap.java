package io.faultline.actors.machine;

import io.faultline.actors.swap.SwapSlots;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.SwapHistory;
import io.faultline.protocol.SwapEntry;

/** Takes the {@link SwapHistory} through the slot allocators, before any actor exists. */
final class UsedSwap implements SwapHistory.Steps {
  private final SwapSlots slots;
  private final long[] entries;

  private UsedSwap(SwapSlots slots, int pages) {
    this.slots = slots;
    this.entries = new long[pages];
  }

  /** Leaves the surviving pages on swap, as those of the last tmpfs object. */
  static void putOnSwap(MachineState state) {
    VmaState owner = state.vmas.get(state.vmasOfWorkload());
    UsedSwap used = new UsedSwap(state.slots, owner.table().pages());
    SwapHistory.play(state.experiment, used);
    state.slots.areas().forgetSearches();
    for (int page = 0; page < used.entries.length; page++) {
      long entry = used.entries[page];
      if (entry != SwapEntry.NONE) {
        Layout.store(state, owner, page, entry);
        state.swapCache.charges().layOut(entry, owner.table().tag(page));
      }
    }
  }

  @Override
  public void swapOut(int cpu, int page) {
    entries[page] = slots.allocate(cpu);
  }

  @Override
  public void free(int cpu, int page) {
    slots.free(cpu, entries[page]);
    entries[page] = SwapEntry.NONE;
  }
}
