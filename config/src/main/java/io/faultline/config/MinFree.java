package io.faultline.config;

/** The {@code min_free_kbytes} of a machine. All results are in KiB. */
public final class MinFree {

  /** The least that the kernel chooses. */
  public static final long FLOOR_KIB = 128;

  private static final int KIB_A_PAGE = 4;

  /** Below 512 MiB the kernel switches huge pages off ({@code hugepage_init}). */
  private static final long HUGE_PAGES_FROM = 1 << 17;

  /** Assumption: a PC has the zones DMA and DMA32, and Normal for what is beyond 3 GiB. */
  private static final long THIRD_ZONE_ABOVE = 3 << 18;

  /** Blocks of 512 pages that khugepaged wants free in each zone: two, and three times three. */
  private static final long HUGE_PAGES_A_ZONE = 11 * 512;

  private MinFree() {}

  /** The value that is set, or else the one that the kernel chooses. */
  public static long of(MachineSpec machine, Kernel kernel) {
    long pages = machine.memoryPages();
    return machine
        .minFreeKib()
        .orElse(
            Math.max(
                atBoot(pages, KernelRule.MIN_FREE_CAP_KIB.in(kernel)),
                machine.hugePages() ? ofKhugepaged(pages) : 0));
  }

  /** The root of 16 times the memory ({@code init_per_zone_wmark_min} in mm/page_alloc.c). */
  public static long atBoot(long managedPages, long capKib) {
    long root = (long) Math.sqrt(16.0 * managedPages * KIB_A_PAGE);
    return Math.min(Math.max(root, FLOOR_KIB), capKib);
  }

  /** {@code set_recommended_min_free_kbytes} in mm/khugepaged.c, 7.3.4 [V]. */
  private static long ofKhugepaged(long pages) {
    int zones = pages > THIRD_ZONE_ABOVE ? 3 : 2;
    return pages < HUGE_PAGES_FROM
        ? 0
        : Math.min(zones * HUGE_PAGES_A_ZONE, pages / 20) * KIB_A_PAGE;
  }
}
