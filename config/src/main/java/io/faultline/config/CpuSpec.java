package io.faultline.config;

/**
 * The CPUs as the tasks feel them.
 *
 * @param scheduler who runs next where more want to run than there are processors
 * @param timeSliceNanos time a task may keep a CPU while another waits, at least 1
 * @param costs what the kernel's work costs
 * @param emulated whether an instruction that reads and writes a place faults for reading first
 * @param switchesInAging whether a task that reclaims loses its CPU between any two walks
 */
public record CpuSpec(
    CpuScheduler scheduler,
    long timeSliceNanos,
    CpuCosts costs,
    boolean emulated,
    boolean switchesInAging) {}
