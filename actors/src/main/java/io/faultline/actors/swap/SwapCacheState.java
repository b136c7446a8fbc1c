package io.faultline.actors.swap;

import io.faultline.actors.observe.ReadaheadUse;
import io.faultline.actors.observe.Vmstat;
import io.faultline.protocol.SlotHolder;
import io.faultline.protocol.SwapFault;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What the swap cache owns.
 *
 * @param slots every slot and its page
 * @param plugs I/O under way
 * @param stores evictions that wait for zswap
 * @param vmstat events counted here
 * @param use what became of the pages that were read ahead
 * @param zeroMap whether a content tag stands for zeros, which are not written; null if none does
 */
public record SwapCacheState(
    SlotTable slots,
    PlugTable plugs,
    StoresUnderWay stores,
    Vmstat vmstat,
    ReadaheadUse use,
    FolioCounters folios,
    SwapCharges charges,
    SwapLocks locks,
    @Nullable IntPredicate zeroMap) {

  /**
   * An empty swap cache.
   *
   * @param areaPages size of each area in pages, header included
   */
  public static SwapCacheState empty(int[] areaPages) {
    ReadaheadUse use = new ReadaheadUse();
    SwapCharges charges = new SwapCharges();
    SlotTable slots = new SlotTable(areaPages, use);
    return new SwapCacheState(
        slots,
        new PlugTable(),
        new StoresUnderWay(),
        new Vmstat(),
        use,
        new FolioCounters(),
        charges,
        SwapLocks.none(slots, charges),
        null);
  }

  public SlotHolder holder(long entry) {
    if (zeroMap != null && slots.inZeroMap(entry, zeroMap)) {
      return SlotHolder.ZERO_MAP;
    }
    return slots.inZswap(entry) ? SlotHolder.ZSWAP : SlotHolder.DEVICE;
  }

  /** The slots of a request that is under way. The caller must not change them. */
  public long[] entriesOf(int request) {
    return plugs.get(request).entries();
  }

  /** The fault that a request reads for; null if there is none, or its task sleeps. */
  public @Nullable SwapFault runningFaultOf(int request) {
    PlugInFlight plug = plugs.get(request);
    return plug.asleep() ? null : plug.fault();
  }

  /** The same of a kernel that knows pages of zeros. */
  public SwapCacheState withZeroMap(IntPredicate isZero) {
    return new SwapCacheState(slots, plugs, stores, vmstat, use, folios, charges, locks, isZero);
  }

  /** The same with the locks of a kernel. */
  public SwapCacheState withLocks(SwapLocks ofKernel) {
    return new SwapCacheState(
        slots, plugs, stores, vmstat, use, folios, charges, ofKernel, zeroMap);
  }
}
