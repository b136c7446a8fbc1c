package io.faultline.actors.work;

import io.faultline.protocol.SwapEntry;

/** Numbers the locks of swap, each of which covers a range of slots in one area. */
public final class SlotRanges {

  /** {@code SWAP_ADDRESS_SPACE_PAGES}: 64 MiB of swap. */
  public static final int ADDRESS_SPACE = 16384;

  private static final int FRACTION_BITS = 24;

  private final int[] firstOfArea = new int[SwapEntry.MAX_AREAS];

  /** The locks for each slot, in fixed point. */
  private final long perSlot;

  private SlotRanges(long perSlot) {
    this.perSlot = perSlot;
  }

  /** One lock for all areas. */
  public static SlotRanges ofMachine() {
    return new SlotRanges(0);
  }

  /** One lock for each area. */
  public static SlotRanges ofAreas() {
    SlotRanges ranges = new SlotRanges(0);
    for (int area = 0; area < SwapEntry.MAX_AREAS; area++) {
      ranges.firstOfArea[area] = area;
    }
    return ranges;
  }

  /**
   * One lock for so many slots of the full-size machine, but at most one for each slot.
   *
   * @param scale {@code machine.cpu.lock-scale}
   */
  public static SlotRanges of(int slots, double scale, int[] areaPages) {
    SlotRanges ranges =
        new SlotRanges(Math.round(Math.min(1, scale / slots) * (1L << FRACTION_BITS)));
    for (int area = 1; area < areaPages.length; area++) {
      ranges.firstOfArea[area] = ranges.number(SwapEntry.of(area - 1, areaPages[area - 1] - 1)) + 1;
    }
    return ranges;
  }

  /** The number of the lock that covers a slot. */
  public int number(long entry) {
    return firstOfArea[SwapEntry.area(entry)]
        + (int) ((SwapEntry.slot(entry) * perSlot) >>> FRACTION_BITS);
  }
}
