package io.faultline.actors.machine;

import io.faultline.actors.hold.Holds;
import io.faultline.actors.hold.Holds.Stop;
import io.faultline.actors.hold.Letter;
import io.faultline.actors.hold.Split;
import io.faultline.actors.swap.SlotTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.config.PreemptionPoint;
import io.faultline.protocol.SwapCacheMessage.Lookup;
import io.faultline.protocol.SwapCacheMessage.LookupFolio;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.VmaMessage.Found;
import io.faultline.protocol.VmaMessage.Locked;
import io.faultline.protocol.VmaMessage.Missed;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stops a fault between reading and setting {@code vma->swap_readahead_info}. Neither a hit nor a
 * miss compares the word before it sets it, so both overwrite what other threads stored meanwhile.
 *
 * <p>The fault is held before its update. When it makes the update, the word first goes back to the
 * value that it had read.
 *
 * <p>Source: the two calls of {@code atomic_long_set} in mm/swap_state.c, 6.12 and 7.3 [V].
 */
final class VmaWordSplit implements Split {

  /** A word, and the fault that has read it. */
  private record Read(long word, boolean onMiss, long accessedAt) {}

  /** By task, from its hold until its update. */
  private final Map<Integer, Read> reads = new HashMap<>();

  private final MachineState state;
  private final Arrivals arrivals;
  private final Holds holds;

  VmaWordSplit(MachineState state, Arrivals arrivals, Holds holds) {
    this.state = state;
    this.arrivals = arrivals;
    this.holds = holds;
  }

  @Override
  public @Nullable Object beforeDelivery(Letter letter) {
    Object message = letter.message();
    boolean passes = true;
    if (message instanceof Lookup lookup) {
      passes = passesLookup(lookup.fault(), letter);
    } else if (message instanceof LookupFolio lookup) {
      passes = passesLookup(lookup.fault(), letter);
    } else if (message instanceof Missed miss) {
      passes = revert(miss.fault(), true) || passes(miss.fault(), true, letter);
    } else if (message instanceof Found hit && hit.folioPages() == 1) {
      revert(hit.fault(), false);
    } else if (message instanceof Locked hit) {
      revert(hit.fault(), false);
    }
    return passes ? message : null;
  }

  /** A hit is held before its lookup, because it has not locked its page when it sets the word. */
  private boolean passesLookup(SwapFault fault, Letter letter) {
    SlotTable slots = state.swapCache.slots();
    long entry = fault.entry();
    boolean hit = slots.cached(entry) && !slots.pastCache(entry) && slots.folioPages(entry) == 1;
    return !hit || readBy(fault) != null || passes(fault, false, letter);
  }

  private boolean passes(SwapFault fault, boolean onMiss, Letter letter) {
    Stop stop =
        Arrivals.hasPoints(fault) && fault.vma() < state.firstObject()
            ? holds.plan(arrivals.readingHits(fault, PreemptionPoint.ATOMIC_LONG_SET))
            : null;
    if (stop == null || holds.reach(stop, letter)) {
      return true;
    }
    VmaState vma = state.vmas.get(fault.vma());
    reads.put(
        fault.task(),
        new Read(
            vma.readaheadWord(vma.word(fault.page(), fault.task())),
            onMiss,
            vma.accessedAt(fault.task())));
    return false;
  }

  /**
   * Puts back the word that a fault has read for this update, and returns whether there is one. A
   * hit whose page has left the swap cache meanwhile becomes a miss, which reads the word again.
   */
  private boolean revert(SwapFault fault, boolean onMiss) {
    Read read = readBy(fault);
    reads.remove(fault.task());
    if (read == null || read.onMiss() != onMiss) {
      return false;
    }
    VmaState vma = state.vmas.get(fault.vma());
    if (vma.readaheadWord(vma.word(fault.page(), fault.task())) != read.word()) {
      holds.updateLost();
      vma.revertReadahead(vma.word(fault.page(), fault.task()), read.word());
    }
    return true;
  }

  private @Nullable Read readBy(SwapFault fault) {
    Read read = reads.get(fault.task());
    return read != null && read.accessedAt() == state.vmas.get(fault.vma()).accessedAt(fault.task())
        ? read
        : null;
  }
}
