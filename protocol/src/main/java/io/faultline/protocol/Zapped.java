package io.faultline.protocol;

/**
 * A VMA's reply to {@link VmaMessage.Zap}, {@link VmaMessage.Munmap}, {@link VmaMessage.GiveBack}
 * or {@link VmaMessage.PageOut}, when it has finished the range.
 *
 * @param pages the number of cleared entries that mapped memory
 * @param waited whether the task has slept, and therefore has a new time slice
 * @param cpu the CPU that the task runs on now
 * @param sliceEnd the end of that new time slice
 */
public record Zapped(int pages, boolean waited, int cpu, long sliceEnd)
    implements ProcessMessage, TaskMessage, WorkloadMessage {}
