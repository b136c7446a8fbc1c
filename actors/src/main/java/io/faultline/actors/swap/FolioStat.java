package io.faultline.actors.swap;

import java.util.Locale;

/**
 * The files in {@code /sys/kernel/mm/transparent_hugepage/hugepages-SIZE/stats}. They count folios,
 * not pages. Faultline counts all of them for every kernel version.
 */
public enum FolioStat {
  ANON_FAULT_ALLOC,
  ANON_FAULT_FALLBACK,
  ANON_FAULT_FALLBACK_CHARGE,
  SWPOUT,
  ZSWPOUT,
  SWPOUT_FALLBACK,
  SWPIN,
  SWPIN_FALLBACK,
  SWPIN_FALLBACK_CHARGE,
  SPLIT,
  SPLIT_FAILED,
  SPLIT_DEFERRED,
  NR_ANON,
  NR_ANON_PARTIALLY_MAPPED;

  /** The name of the file. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether it is the number of folios at present, instead of a count of events. */
  public boolean isLevel() {
    return this == NR_ANON || this == NR_ANON_PARTIALLY_MAPPED;
  }
}
