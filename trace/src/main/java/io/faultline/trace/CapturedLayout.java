package io.faultline.trace;

import io.faultline.trace.SwapIn.Slot;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the pages of a capture were at its start. */
public final class CapturedLayout {
  /**
   * The size of the aligned blocks in which neighbors are drawn. It is the largest window of VMA
   * readahead.
   */
  static final int NEIGHBORS = 32;

  static final int CLUSTER = 512;

  /** Where the data of a page is. */
  public enum Place {
    DEVICE,
    ZSWAP,
    SWAP_CACHE,
    /** In the swap cache with {@code PG_readahead}, so that its first use counts as a hit. */
    READ_AHEAD,
    /** In memory, and dirty. */
    MEMORY
  }

  /** A page of a mapping. It has no slot if it is in {@link Place#MEMORY}. */
  public record Page(int mapping, int page, @Nullable Slot slot, Place place) {}

  private final CapturedSources sources;
  private final List<Page> pages = new PageList();
  private final int[] ends = new int[Capture.MOST_AREAS];
  private final int[] counts = new int[Place.values().length];
  private int otherPages;

  CapturedLayout(CapturedSources sources) {
    this.sources = sources;
  }

  /** All pages. Reclaim takes those that are in memory from the last to the first. */
  public List<Page> pages() {
    return Collections.unmodifiableList(pages);
  }

  public int count(Place place) {
    return counts[place.ordinal()];
  }

  /** One past the last slot of an area that is in use. */
  public int end(int area) {
    return ends[area];
  }

  /** The size of a last mapping, which has the pages that belong to no captured mapping. */
  int otherPages() {
    return otherPages;
  }

  /** Where a miss found its data. */
  public Place source(SwapIn miss) {
    return sources.of(miss);
  }

  void add(Page page) {
    pages.add(page);
    counts[page.place().ordinal()]++;
    Slot slot = page.slot();
    if (slot != null) {
      ends[slot.area()] = Math.max(ends[slot.area()], slot.offset() + 1);
    }
  }

  void addOther(int lastMapping, @Nullable Slot slot, Place place) {
    add(new Page(lastMapping, otherPages++, slot, place));
  }
}
