package io.faultline.config.diagnosis;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Translates the fields of /proc/meminfo and memory.stat. A missing field gives no gauge. */
public final class MemoryFields {
  private final Map<String, Long> fields;
  private final int unit;
  private final Map<Gauge, Double> values = new TreeMap<>();

  private MemoryFields(Map<String, Long> fields, int unit) {
    this.fields = fields;
    this.unit = unit;
  }

  public static Reading ofMeminfo(Map<String, Long> kib) {
    MemoryFields read = new MemoryFields(kib, 1024);
    read.sum(Gauge.TOTAL, "MemTotal");
    read.sum(Gauge.FREE, "MemFree");
    read.sum(Gauge.AVAILABLE, "MemAvailable");
    read.difference(Gauge.USED, "MemTotal", "MemAvailable");
    read.sum(Gauge.ANONYMOUS, "AnonPages");
    read.sum(Gauge.SHMEM, "Shmem");
    read.sum(Gauge.CACHE, "Active(file)", "Inactive(file)");
    read.difference(Gauge.CACHE, "Cached", "Shmem");
    read.sum(Gauge.DIRTY, "Dirty", "Writeback");
    read.sum(Gauge.UNEVICTABLE, "Unevictable");
    read.sum(Gauge.KERNEL, "SUnreclaim", "KernelStack", "PageTables", "SecPageTables", "Percpu");
    read.sum(Gauge.HUGETLB, "Hugetlb");
    if (kib.containsKey("HugePages_Total") && kib.containsKey("Hugepagesize")) {
      read.put(Gauge.HUGETLB, read.get("HugePages_Total") * read.get("Hugepagesize"));
    }
    read.sum(Gauge.ZSWAP, "Zswap");
    read.sum(Gauge.SWAP_TOTAL, "SwapTotal");
    read.difference(Gauge.SWAP_USED, "SwapTotal", "SwapFree");
    return new Reading(Reading.MACHINE, read.values);
  }

  /** Reads either version. In version 1, the totals that include the descendants are preferred. */
  public static Reading ofMemoryStat(String cgroup, Map<String, Long> bytes) {
    MemoryFields read = new MemoryFields(bytes, 1);
    read.sum(Gauge.ANONYMOUS, "anon");
    read.difference(Gauge.CACHE, "file", "shmem");
    read.sum(Gauge.DIRTY, "file_dirty", "file_writeback");
    read.sum(Gauge.KERNEL, "slab_unreclaimable", "kernel_stack", "pagetables", "percpu", "sock");
    read.sum(Gauge.ZSWAP, "zswap");
    for (String prefix : List.of("total_", "")) {
      read.sum(Gauge.ANONYMOUS, prefix + "rss");
      read.sum(Gauge.SHMEM, prefix + "shmem");
      read.sum(Gauge.CACHE, prefix + "active_file", prefix + "inactive_file");
      read.sum(Gauge.DIRTY, prefix + "dirty", prefix + "writeback");
      read.sum(Gauge.UNEVICTABLE, prefix + "unevictable");
      read.sum(Gauge.SWAP_USED, prefix + "swap");
    }
    return new Reading(cgroup, read.values);
  }

  /** Only the first field is required, because older kernels lack some of the others. */
  private void sum(Gauge gauge, String... names) {
    if (fields.containsKey(names[0])) {
      put(gauge, Arrays.stream(names).mapToDouble(this::get).sum());
    }
  }

  private void difference(Gauge gauge, String whole, String part) {
    if (fields.containsKey(whole) && fields.containsKey(part)) {
      put(gauge, Math.max(0, get(whole) - get(part)));
    }
  }

  private double get(String name) {
    return (double) fields.getOrDefault(name, 0L);
  }

  /** The first source of a gauge wins. */
  private void put(Gauge gauge, double value) {
    values.putIfAbsent(gauge, unit * value);
  }
}
