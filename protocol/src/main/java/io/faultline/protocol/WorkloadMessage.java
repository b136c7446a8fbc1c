package io.faultline.protocol;

/**
 * Messages to the workload, the actor that takes a machine through the phases of its experiment.
 * The {@linkplain io.faultline.protocol package comment} defines the terms.
 */
public sealed interface WorkloadMessage
    permits Zapped,
        WorkloadMessage.Begin,
        WorkloadMessage.ProcessFinished,
        WorkloadMessage.SwapoffFinished,
        WorkloadMessage.ZramRequestsFinished,
        WorkloadMessage.PushedOut,
        WorkloadMessage.NothingLeft,
        WorkloadMessage.ReclaimWritten,
        WorkloadMessage.ImageFits,
        WorkloadMessage.LimitsLifted,
        WorkloadMessage.Forked,
        WorkloadMessage.Settled {

  /** The machine reports that all actors exist. The workload starts the first phase. */
  record Begin() implements WorkloadMessage {}

  /**
   * A process or a build reports that its tasks have finished the accesses of the current phase.
   *
   * @param process index of the process
   */
  record ProcessFinished(int process) implements WorkloadMessage {}

  /**
   * A swapoff reports that it has emptied its area or has given up.
   *
   * @param swapoff as in {@link SwapoffMessage.Begin}
   */
  record SwapoffFinished(int swapoff) implements WorkloadMessage {}

  /**
   * Answers {@link SwapCacheMessage.BeginZramRequests} when each request of this phase has finished
   * once.
   */
  record ZramRequestsFinished() implements WorkloadMessage {}

  /**
   * Answers {@link MemoryMessage.PushOut} when every reclaimable page has been written and dropped.
   */
  record PushedOut() implements WorkloadMessage {}

  /** Answers {@link VmaMessage.PageOutNext} if the VMA has no further page in memory. */
  record NothingLeft() implements WorkloadMessage {}

  /**
   * Answers {@link MemoryMessage.WriteReclaim} when the write to {@code memory.reclaim} has
   * returned.
   */
  record ReclaimWritten() implements WorkloadMessage, DaemonMessage {}

  /**
   * Answers {@link MemoryMessage.ShrinkAll} when the remaining pages fit into the hibernation
   * image. The others have been written and dropped.
   */
  record ImageFits() implements WorkloadMessage {}

  /** Answers {@link MemoryMessage.LiftLimits} when the limits have been removed. */
  record LimitsLifted() implements WorkloadMessage {}

  /**
   * Answers {@link VmaMessage.Fork} when the forked processes have their copies of the page table.
   */
  record Forked() implements WorkloadMessage {}

  /**
   * Answers {@link MemoryMessage.Settle} when the reclaim and the writeback from populating memory
   * have ended.
   */
  record Settled() implements WorkloadMessage, ProcessMessage {}
}
