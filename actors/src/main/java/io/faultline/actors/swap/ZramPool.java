package io.faultline.actors.swap;

import io.faultline.actors.zswap.PageCompression;
import io.faultline.actors.zswap.Zsmalloc;
import io.faultline.protocol.ShrinkZsmalloc;
import io.faultline.protocol.table.SparseBits;
import io.faultline.protocol.table.SparseInts;
import java.util.BitSet;
import java.util.Optional;

/**
 * What a zram device holds, in zsmalloc's size classes or on its backing device. Whoever writes
 * does the work, so it is part of the swap cache's state.
 *
 * <p>Source: drivers/block/zram/zram_drv.c, 6.1 and 7.3.4 [V].
 */
public final class ZramPool {

  /**
   * The columns of {@code /sys/block/zram0/mm_stat}; sizes in bytes.
   *
   * @param origSize includes the pages on the backing device
   * @param samePages pages of one repeated word, which take no memory
   * @param hugePages pages that are stored as they are
   * @param failedWrites of {@code io_stat}: pages that did not fit
   * @param recompressedPages pages in memory that the secondary algorithm has compressed
   * @param bdStat empty without a backing device
   */
  public record MmStat(
      String device,
      long origSize,
      long comprSize,
      long memUsedTotal,
      long memLimit,
      long memUsedMax,
      long samePages,
      long hugePages,
      long failedWrites,
      long recompressedPages,
      Optional<BackingBlocks.BdStat> bdStat) {}

  static final int PAGE = 4096;

  /** {@code ZRAM_IDLE}. */
  static final int IDLE = 1;

  /** {@code ZRAM_INCOMPRESSIBLE}. */
  static final int INCOMPRESSIBLE = 2;

  /** {@code ZRAM_PP_SLOT}, earlier {@code ZRAM_UNDER_WB}: an access or a free cancels the work. */
  static final int SELECTED = 4;

  /** {@code ZRAM_WB}: the handle is a block of the backing device. */
  static final int WRITTEN_BACK = 8;

  /** The priority of its algorithm is 1. */
  static final int RECOMPRESSED = 16;

  private static final int SIZE_SHIFT = 8;

  private final String device;
  private final Zsmalloc zsmalloc;
  private final long limitPages;
  private final PageCompression compression;
  private final Optional<BackingBlocks> blocks;

  /** The pages that have an object in zsmalloc: neither same-filled nor written back. */
  private final SparseBits objects = new SparseBits();

  /** By page of the device: its flags, and above them one more than its size; 0 if it is free. */
  private final SparseInts states = new SparseInts();

  private final SparseInts handles = new SparseInts();
  private final SparseInts contents = new SparseInts();
  private long stored;
  private long bytes;
  private long mostPages;
  private long same;
  private long huge;
  private long failed;
  private long recompressed;

  /**
   * An empty device.
   *
   * @param limitPages {@code mem_limit}; 0 for none
   * @param compression its primary algorithm
   * @param blocks those of its backing device
   */
  public ZramPool(
      String device,
      Zsmalloc zsmalloc,
      long limitPages,
      PageCompression compression,
      Optional<BackingBlocks> blocks) {
    this.device = device;
    this.zsmalloc = zsmalloc;
    this.limitPages = limitPages;
    this.compression = compression;
    this.blocks = blocks;
  }

  /** Stores a page in place of what was there; false if it may fail and does. */
  boolean write(int page, int content, boolean mayFail) {
    free(page);
    int compressed = compression.bytes(content);
    int size = zsmalloc.isHuge(compressed) ? PAGE : compressed;
    int handle = size == 0 ? 0 : zsmalloc.allocate(size);
    mostPages = Math.max(mostPages, pages()); // before the limit is looked at
    if (mayFail && size > 0 && limitPages > 0 && pages() > limitPages) {
      zsmalloc.free(handle);
      failed++;
      return false;
    }
    contents.set(page, content);
    put(page, size, handle, 0);
    return true;
  }

  /** The CPU time to write a page with this content. */
  public long writeNanos(int content) {
    return compression.storeNanos(content, true);
  }

  /** The CPU time to read it back. This uses no mutable state, so the device's actor may ask. */
  public long readNanos(int content) {
    int size = compression.bytes(content);
    return compression.loadNanos(content, size > 0 && !zsmalloc.isHuge(size));
  }

  /** The size class of a page's object; -1 if it has none. */
  int sizeClass(int page) {
    return objects.get(page) ? zsmalloc.sizeClass(size(page)) : -1;
  }

  void shrink(ShrinkZsmalloc asked) {
    zsmalloc.shrink(asked);
  }

  private void put(int page, int size, int handle, int flag) {
    states.set(page, (size + 1) << SIZE_SHIFT | flag);
    handles.set(page, handle);
    if (size > 0) {
      objects.set(page);
    }
    count(page, 1);
  }

  /** {@code zram_slot_free_notify}. */
  void free(int page) {
    if (holds(page)) {
      if (has(page, WRITTEN_BACK)) {
        blocks().free(handles.get(page));
      } else if (size(page) > 0) {
        zsmalloc.free(handles.get(page));
      }
      count(page, -1);
      states.set(page, 0);
      objects.clear(page);
    }
  }

  private void count(int page, long more) {
    int size = size(page);
    stored += more;
    bytes += more * size;
    same += size == 0 && !has(page, WRITTEN_BACK) ? more : 0;
    huge += size == PAGE ? more : 0;
    recompressed += has(page, RECOMPRESSED) ? more : 0;
  }

  /** Frees the memory of a page that is on the backing device now. */
  void writtenBack(int page, int block) {
    free(page);
    put(page, 0, block, WRITTEN_BACK);
  }

  /** Whether a page would be in a smaller size class with that many bytes. */
  boolean shrinks(int page, int size) {
    return zsmalloc.sizeClass(size) < zsmalloc.sizeClass(size(page));
  }

  /** Replaces the object of a page. This ignores {@code mem_limit} and {@code mem_used_max}. */
  void recompressed(int page, int size) {
    int handle = zsmalloc.allocate(size);
    free(page);
    put(page, size, handle, RECOMPRESSED);
  }

  /** The first page from this one on that has an object in zsmalloc; -1 if there is none. */
  int nextObject(int page) {
    return objects.nextSetBit(page);
  }

  /** The bytes of a page that it holds. */
  int size(int page) {
    return (states.get(page) >> SIZE_SHIFT) - 1;
  }

  int content(int page) {
    return contents.get(page);
  }

  /** The block of a page that was written back. */
  int block(int page) {
    return handles.get(page);
  }

  BackingBlocks blocks() {
    return blocks.orElseThrow();
  }

  boolean has(int page, int flag) {
    return (states.get(page) & flag) != 0;
  }

  void set(int page, int flag) {
    states.set(page, states.get(page) | flag);
  }

  void clear(int page, int flag) {
    states.set(page, states.get(page) & ~flag);
  }

  /** Whether something is stored at a page of the device. */
  public boolean holds(int page) {
    return size(page) >= 0;
  }

  /** The first page of a range that is not free, or else the range's end. */
  int nextHeld(int from, int end) {
    return (int) states.next(from, end);
  }

  /** Frames that it takes. */
  public long pages() {
    return zsmalloc.pages();
  }

  /** Recounts the table, and says where the counters or the blocks disagree with it. */
  public Optional<String> violation() {
    BitSet owned = new BitSet();
    long heldPages = 0;
    long heldBytes = 0;
    int end = Integer.MAX_VALUE;
    for (int page = nextHeld(0, end); page < end; page = nextHeld(page + 1, end)) {
      if (has(page, WRITTEN_BACK)) {
        if (owned.get(handles.get(page)) || size(page) != 0) {
          return Optional.of("page " + page + " of " + device + " shares a block or uses memory");
        }
        owned.set(handles.get(page));
      }
      heldPages += holds(page) ? 1 : 0;
      heldBytes += holds(page) ? size(page) : 0;
    }
    if (heldPages != stored || heldBytes != bytes || bytes > pages() * PAGE) {
      return Optional.of(device + " holds " + heldPages + " pages, but counts " + mmStat());
    }
    return blocks
        .filter(each -> !each.areExactly(owned))
        .map(each -> "the blocks in use behind " + device + " are not those of its pages");
  }

  /** As it is now. */
  public MmStat mmStat() {
    return new MmStat(
        device,
        stored * PAGE,
        bytes,
        pages() * PAGE,
        limitPages * PAGE,
        mostPages * PAGE,
        same,
        huge,
        failed,
        recompressed,
        blocks.map(BackingBlocks::bdStat));
  }
}
