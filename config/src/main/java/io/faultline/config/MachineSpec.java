package io.faultline.config;

import java.util.OptionalLong;

/**
 * The emulated machine.
 *
 * @param cpus number of CPUs, 1 to 1024
 * @param memoryPages memory, in pages, 1 to 2^31 - 1
 * @param pageCluster binary logarithm of the largest readahead window, 0 to 31 ({@code
 *     /proc/sys/vm/page-cluster})
 * @param swappiness 0 to 200 ({@code /proc/sys/vm/swappiness})
 * @param watermarkScaleFactor distance between the watermarks in ten-thousandths of memory, 1 to
 *     3000 ({@code /proc/sys/vm/watermark_scale_factor})
 * @param watermarkGap the least such distance on any kernel, 0 to 3000; no kernel has this setting
 * @param minFreeKib {@code /proc/sys/vm/min_free_kbytes}; empty for what the kernel chooses
 * @param hugePages whether khugepaged runs, which has the kernel choose more
 * @param folioSizes sizes of large folios that are enabled, in pages: a sum of powers of two
 * @param compressionRatio how many times smaller zstd makes the pages of programs, 1 to 100
 * @param vmaRaEnabled whether readahead follows each VMA where no swap area rotates ({@code
 *     /sys/kernel/mm/swap/vma_ra_enabled})
 * @param recursiveProtection whether cgroup v2 is mounted with {@code memory_recursiveprot}
 * @param lru how pages are kept in order of use
 * @param minTtlMillis {@code /sys/kernel/mm/lru_gen/min_ttl_ms}; 0 for off. Only MGLRU uses it.
 * @param slotAllocator what chooses the slots of the swap areas
 * @param initialReadahead the readahead state before the measured phase
 * @param cpu time slice and costs
 * @param runQuantumNanos virtual time after which a run of resident accesses ends, at least 1
 * @param tasksPerInstant deliveries allowed at one instant before the run fails as a loop in zero
 *     time, at least 1
 */
public record MachineSpec(
    int cpus,
    long memoryPages,
    int pageCluster,
    int swappiness,
    int watermarkScaleFactor,
    int watermarkGap,
    OptionalLong minFreeKib,
    boolean hugePages,
    int folioSizes,
    DirtyRatios dirty,
    double compressionRatio,
    boolean vmaRaEnabled,
    boolean recursiveProtection,
    Lru lru,
    int minTtlMillis,
    SlotAllocatorSpec slotAllocator,
    InitialReadahead initialReadahead,
    CpuSpec cpu,
    long runQuantumNanos,
    long tasksPerInstant) {}
