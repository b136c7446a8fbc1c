package io.faultline.config;

/** A figure of a machine or of a cgroup. Sizes are in bytes. A limit that is not set is absent. */
public enum Gauge {
  /** MemTotal. */
  TOTAL,
  FREE,
  /** MemAvailable. */
  AVAILABLE,
  /** Of a machine, all that is neither free nor reclaimable cache. Of a cgroup, memory.current. */
  USED,
  /** The anonymous memory that is resident, without tmpfs. */
  ANONYMOUS,
  /** The resident part of tmpfs and shared memory. */
  SHMEM,
  /** The page cache without tmpfs. It includes dirty pages. */
  CACHE,
  /** The pages of files that are dirty or under writeback. */
  DIRTY,
  /** The pages that are locked in memory, or are in a ramfs. */
  UNEVICTABLE,
  /** Unreclaimable slab, page tables, stacks, socket buffers and the like. */
  KERNEL,
  /** The pool of hugetlbfs. */
  HUGETLB,
  /** The memory that zram uses. */
  ZRAM,
  /** The uncompressed size of the pages in zram. */
  ZRAM_STORED,
  /** The memory that zswap uses. */
  ZSWAP,
  SWAP_TOTAL,
  SWAP_USED,
  /** memory.max. */
  LIMIT,
  /** memory.high. */
  HIGH,
  /** memory.swap.max. In cgroup v1, it is the limit of memory and swap less that of memory. */
  SWAP_LIMIT,
  /** Bytes per second, from swap areas and zswap. A mean since boot is not a rate. */
  SWAP_IN,
  /** Bytes per second, to swap areas and zswap. */
  SWAP_OUT,
  /** Bytes per second of page cache that is read again after its eviction. */
  REFAULTS,
  /** Bytes per second from all drives. */
  READS,
  /** Bytes per second that reclaim frees. */
  RECLAIMED,
  /** Per second. */
  MAJOR_FAULTS,
  /** The share of the CPU time, from 0 to 1. */
  IO_WAIT,
  /** Memory pressure as a share of the time, from 0 to 1. */
  PRESSURE_SOME,
  PRESSURE_FULL,
  /** The higher of the means of "some" over the last one and five minutes. */
  PRESSURE_EARLIER,
  /** The part of {@link #KERNEL} that is page tables. */
  PAGE_TABLES,
  /** The part of {@link #KERNEL} that is socket buffers. Only cgroups count them. */
  SOCKETS,
  /** The pages under writeback that exceed the page cache, and so are on their way to swap. */
  SWAP_WRITEBACK,
  /** The memory of zram and zswap together, if it is not known which of them has it. */
  COMPRESSED,
  /** What a hypervisor has taken. Some balloon drivers subtract it from {@link #TOTAL}. */
  BALLOON,
  /** The system memory that graphics drivers report. */
  GPU,
  /** The part of {@link #SWAP_IN} that comes from zswap. */
  ZSWAP_IN,
  /** The part of {@link #ANONYMOUS} that is also in {@link #UNEVICTABLE}. */
  LOCKED_ANONYMOUS,
  /** The part of {@link #SHMEM} that is also in {@link #UNEVICTABLE}. */
  LOCKED_SHMEM
}
