package io.faultline.actors.swap;

import io.faultline.actors.zswap.Zsmalloc;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * What a zram device holds, in zsmalloc's size classes. Whoever writes does the work, so it is part
 * of the swap cache's state.
 *
 * <p>Source: drivers/block/zram/zram_drv.c, 6.1 and 7.3.4 [V].
 */
public final class ZramPool {

  /**
   * The columns of {@code /sys/block/zram0/mm_stat}; sizes in bytes.
   *
   * @param samePages pages of one repeated word, which take no memory
   * @param hugePages pages that are stored as they are
   * @param failedWrites of {@code io_stat}: pages that did not fit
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
      long failedWrites) {}

  private static final int PAGE = 4096;

  private final String device;
  private final Zsmalloc zsmalloc;
  private final long limitPages;
  private final IntUnaryOperator compressedBytes;

  /** By page of the device: one more than its size, 0 where there is none; and its handle. */
  private short[] sizes = new short[1024];

  private int[] handles = new int[1024];
  private long stored;
  private long bytes;
  private long mostPages;
  private long same;
  private long huge;
  private long failed;

  /**
   * An empty device.
   *
   * @param limitPages {@code mem_limit}; 0 for none
   * @param compressedBytes what a page compresses to, by its content
   */
  public ZramPool(
      String device, Zsmalloc zsmalloc, long limitPages, IntUnaryOperator compressedBytes) {
    this.device = device;
    this.zsmalloc = zsmalloc;
    this.limitPages = limitPages;
    this.compressedBytes = compressedBytes;
  }

  /** Stores a page in place of what was there; false if it may fail and does. */
  boolean write(int page, int content, boolean mayFail) {
    free(page);
    int compressed = compressedBytes.applyAsInt(content);
    int size = zsmalloc.isHuge(compressed) ? PAGE : compressed;
    int handle = size == 0 ? 0 : zsmalloc.allocate(size);
    mostPages = Math.max(mostPages, pages()); // before the limit is looked at
    if (mayFail && size > 0 && limitPages > 0 && pages() > limitPages) {
      zsmalloc.free(handle);
      failed++;
      return false;
    }
    if (page >= sizes.length) {
      sizes = Arrays.copyOf(sizes, Math.max(page + 1, 2 * sizes.length));
      handles = Arrays.copyOf(handles, sizes.length);
    }
    sizes[page] = (short) (size + 1);
    handles[page] = handle;
    count(size, 1);
    return true;
  }

  /** {@code zram_slot_free_notify}. */
  void free(int page) {
    if (holds(page)) {
      if (sizes[page] > 1) {
        zsmalloc.free(handles[page]);
      }
      count(sizes[page] - 1, -1);
      sizes[page] = 0;
    }
  }

  private void count(int size, long more) {
    stored += more;
    bytes += more * size;
    same += size == 0 ? more : 0;
    huge += size == PAGE ? more : 0;
  }

  /** Whether something is stored at a page of the device. */
  public boolean holds(int page) {
    return page < sizes.length && sizes[page] > 0;
  }

  /** Frames that it takes. */
  public long pages() {
    return zsmalloc.pages();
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
        failed);
  }
}
