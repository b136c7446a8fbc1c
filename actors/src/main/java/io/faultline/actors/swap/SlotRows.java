package io.faultline.actors.swap;

import io.faultline.protocol.SwapEntry;
import java.util.Arrays;

/**
 * Four numbers for each slot of all areas, side by side: a fault wants most of them, and finds them
 * in one cache line. An area of 4 TiB has more than an array can hold, so areas are in parts.
 */
final class SlotRows {

  private static final int PART_SHIFT = 26;
  private static final int PART_SLOTS = 1 << PART_SHIFT;
  private static final int PARTS_AN_AREA = 1 << (Integer.SIZE - 1 - PART_SHIFT);
  private static final int ROW = 4;

  private final int[][] parts;

  /** The first part of the first area once more: most machines have no other. */
  private final int[] first;

  /** Rows of zeros for areas of so many pages. */
  SlotRows(int[] areaPages) {
    parts = new int[Math.max(1, areaPages.length * PARTS_AN_AREA)][];
    Arrays.fill(parts, new int[0]);
    for (int area = 0; area < areaPages.length; area++) {
      int part = area * PARTS_AN_AREA;
      for (int left = areaPages[area]; left > 0; left -= PART_SLOTS) {
        parts[part++] = new int[Math.min(left, PART_SLOTS) * ROW];
      }
    }
    first = parts[0];
  }

  /** The array that has the row of a slot. */
  int[] part(long entry) {
    return entry < PART_SLOTS ? first : laterPart(entry);
  }

  private int[] laterPart(long entry) {
    return parts[SwapEntry.area(entry) * PARTS_AN_AREA + (SwapEntry.slot(entry) >> PART_SHIFT)];
  }

  /** Where the row of a slot begins in its part. */
  static int row(long entry) {
    return ((int) entry & (PART_SLOTS - 1)) * ROW;
  }

  int get(long entry, int field) {
    return part(entry)[row(entry) + field];
  }

  void set(long entry, int field, int value) {
    part(entry)[row(entry) + field] = value;
  }

  /**
   * The first slot from {@code entry} to before {@code end} with any of some bits; else {@code
   * end}.
   */
  long nextWith(long entry, long end, int field, int bits) {
    for (long next = entry; next < end; ) {
      int[] part = part(next);
      int from = row(next);
      int to = (int) Math.min(part.length, from + (end - next) * ROW);
      for (int at = from + field; at < to; at += ROW) {
        if ((part[at] & bits) != 0) {
          return next + (at - from) / ROW;
        }
      }
      next += (to - from) / ROW;
    }
    return end;
  }
}
