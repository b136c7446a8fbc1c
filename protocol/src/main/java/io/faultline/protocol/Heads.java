package io.faultline.protocol;

import java.util.Arrays;

/**
 * How a message about pages says which of them form a folio: it has the frame of each page's first
 * page ({@code compound_head}). The pages of a folio are adjacent in the message, in ascending
 * order. A single page is its own head.
 */
public final class Heads {

  private Heads() {}

  /** One past the last index of the folio that begins at an index. */
  public static int end(int[] heads, int from) {
    int end = from + 1;
    while (end < heads.length && heads[end] == heads[from]) {
      end++;
    }
    return end;
  }

  /** One head for each folio. It is the same array if all folios are single pages. */
  public static int[] distinct(int[] heads) {
    int[] folios = heads;
    int count = 0;
    for (int from = 0, end; from < heads.length; from = end) {
      end = end(heads, from);
      if (end - from > 1 && folios == heads) {
        folios = heads.clone();
      }
      if (folios != heads) {
        folios[count] = heads[from];
      }
      count++;
    }
    return count == folios.length ? folios : Arrays.copyOf(folios, count);
  }
}
