package io.faultline.actors.hold;

import io.faultline.config.PreemptionPoint;
import java.util.List;

/**
 * A thread at a preemption point.
 *
 * @param thread a task's number, or one of {@link io.faultline.protocol.KernelThreads}
 * @param name the thread's name in a schedule
 * @param entries the swap entries that it works on
 * @param detail what it works on, in a few words
 */
public record Arrival(
    int thread, String name, PreemptionPoint point, List<Long> entries, String detail) {}
