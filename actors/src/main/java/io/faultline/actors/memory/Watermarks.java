package io.faultline.actors.memory;

import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.MachineSpec;

/**
 * The free-page levels of a machine with a single zone: below low kswapd is woken, below min
 * allocations reclaim themselves, at high kswapd is content ({@code init_per_zone_wmark_min} and
 * {@code setup_per_zone_wmarks} in {@code mm/page_alloc.c}).
 *
 * @param minFreeKib {@code min_free_kbytes}, in KiB
 * @param min pages
 * @param low pages
 * @param high pages
 */
public record Watermarks(long minFreeKib, long min, long low, long high) {

  /** Upper bound of {@code min_free_kbytes} up to v5.7, in KiB. */
  public static final long CAP_KIB_BEFORE_5_8 = 65536;

  /** Upper bound of {@code min_free_kbytes} since v5.8, in KiB. */
  public static final long CAP_KIB = 262144;

  private static final long FLOOR_KIB = 128;
  private static final int KIB_A_PAGE = 4;

  /** Below 512 MiB the kernel switches huge pages off ({@code hugepage_init}). */
  private static final long HUGE_PAGES_FROM = 1 << 17;

  /** Assumption: a PC has the zones DMA and DMA32, and Normal for what is beyond 3 GiB. */
  private static final long THIRD_ZONE_ABOVE = 3 << 18;

  /** Blocks of 512 pages that khugepaged wants free in each zone: two, and three times three. */
  private static final long HUGE_PAGES_A_ZONE = 11 * 512;

  /** The levels of a machine. */
  public static Watermarks of(MachineSpec machine, Kernel kernel) {
    long pages = machine.memoryPages();
    long atBoot =
        Math.max(
            minFreeKib(pages, KernelRule.MIN_FREE_CAP_KIB.in(kernel)),
            machine.hugePages() ? khugepagedKib(pages) : 0);
    long kib = machine.minFreeKib().orElse(atBoot);
    long min = kib / KIB_A_PAGE;
    int ofKernel = KernelRule.WATERMARKS_SCALE.in(kernel) ? machine.watermarkScaleFactor() : 0;
    int factor = Math.max(ofKernel, machine.watermarkGap());
    return factor > 0
        ? withMinFree(kib, pages, factor)
        : new Watermarks(kib, min, min + min / 4, min + min / 2);
  }

  /**
   * Levels as the kernel computes them at boot.
   *
   * @param managedPages pages that the allocator manages, at least 0
   * @param scaleFactor {@code watermark_scale_factor} in ten-thousandths of the memory, default 10
   * @param capKib upper bound of {@code min_free_kbytes} in KiB
   */
  public static Watermarks of(long managedPages, int scaleFactor, long capKib) {
    return withMinFree(minFreeKib(managedPages, capKib), managedPages, scaleFactor);
  }

  /**
   * Levels for a {@code min_free_kbytes} that was set by hand.
   *
   * @param minFreeKib KiB
   * @param managedPages pages that the allocator manages, at least 0
   * @param scaleFactor {@code watermark_scale_factor} in ten-thousandths of the memory, default 10
   */
  public static Watermarks withMinFree(long minFreeKib, long managedPages, int scaleFactor) {
    long min = minFreeKib / KIB_A_PAGE;
    long gap = Math.max(min / 4, managedPages * scaleFactor / 10_000);
    return new Watermarks(minFreeKib, min, min + gap, min + 2 * gap);
  }

  /** {@code set_recommended_min_free_kbytes} in mm/khugepaged.c, 7.3.4 [V]. */
  private static long khugepagedKib(long pages) {
    int zones = pages > THIRD_ZONE_ABOVE ? 3 : 2;
    return pages < HUGE_PAGES_FROM
        ? 0
        : Math.min(zones * HUGE_PAGES_A_ZONE, pages / 20) * KIB_A_PAGE;
  }

  /**
   * {@code min_free_kbytes} at boot: the root of 16 times the memory, at least 128, at most the
   * cap, in KiB.
   */
  static long minFreeKib(long managedPages, long capKib) {
    long root = (long) Math.sqrt(16.0 * managedPages * KIB_A_PAGE);
    return Math.min(Math.max(root, FLOOR_KIB), capKib);
  }
}
