package io.faultline.actors.machine;

import io.faultline.actors.swap.SwapSlots;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.SwapHistory;
import io.faultline.protocol.SwapEntry;
import java.util.function.LongConsumer;

/** Takes the {@link SwapHistory} through the slot allocators, before any actor exists. */
final class UsedSwap implements SwapHistory.Steps {
  private static final int STEPS_PER_REPORT = 1 << 12;

  private final SwapSlots slots;
  private final long[] entries;
  private final LongConsumer played;
  private long steps;

  private UsedSwap(SwapSlots slots, int pages, LongConsumer played) {
    this.played = played;
    this.slots = slots;
    this.entries = new long[pages];
  }

  /**
   * Leaves the surviving pages on swap, as those of the last tmpfs object.
   *
   * @param played gets the number of steps so far, now and then
   */
  static void putOnSwap(MachineState state, LongConsumer played) {
    VmaState owner = state.vmas.get(state.vmasOfWorkload());
    UsedSwap used = new UsedSwap(state.slots, owner.table().pages(), played);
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
    step();
  }

  @Override
  public void free(int cpu, int page) {
    slots.free(cpu, entries[page]);
    entries[page] = SwapEntry.NONE;
    step();
  }

  private void step() {
    if (++steps % STEPS_PER_REPORT == 0) {
      played.accept(steps);
    }
  }
}
