package io.faultline.study.report;

import io.faultline.actors.observe.VmstatItem;
import java.util.function.ToLongFunction;

/**
 * The pages that a run has swapped. The kernel's {@code pswpin} and {@code pswpout} leave out those
 * that reach no device, because they are in zswap or are filled with zeros.
 */
public final class SwapTraffic {

  private SwapTraffic() {}

  /** The pages that were swapped in, by the counters of a run. */
  public static long in(ToLongFunction<VmstatItem> counter) {
    return counter.applyAsLong(VmstatItem.PSWPIN)
        + counter.applyAsLong(VmstatItem.ZSWPIN)
        + counter.applyAsLong(VmstatItem.SWPIN_ZERO);
  }

  /** The pages that were swapped out. */
  public static long out(ToLongFunction<VmstatItem> counter) {
    return counter.applyAsLong(VmstatItem.PSWPOUT)
        + counter.applyAsLong(VmstatItem.ZSWPOUT)
        + counter.applyAsLong(VmstatItem.SWPOUT_ZERO);
  }
}
