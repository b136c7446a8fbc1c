package io.faultline.protocol;

import akka.actor.typed.ActorRef;

/**
 * Messages to a process, which starts its tasks and waits for them. The {@linkplain
 * io.faultline.protocol package comment} defines the terms.
 */
public sealed interface ProcessMessage
    permits ProcessMessage.Populate,
        ProcessMessage.Probe,
        ProcessMessage.Run,
        ProcessMessage.Scheduled,
        ProcessMessage.Stop,
        ProcessMessage.TaskFinished,
        ProcessMessage.VmaPopulated,
        ProcessMessage.WarmUp,
        WorkloadMessage.Settled,
        Zapped {

  /** The last thread of the process has a CPU for its exit. */
  sealed interface Scheduled extends ProcessMessage permits Dispatched {}

  /**
   * The workload asks the process to fill its memory. The populated VMAs first write once to each
   * of their pages. The other tasks then write once to every page of their regions.
   *
   * @param together whether the VMAs and tasks work concurrently instead of one after another
   * @param replyTo receives {@link WorkloadMessage.ProcessFinished} afterwards
   */
  record Populate(boolean together, ActorRef<? super WorkloadMessage.ProcessFinished> replyTo)
      implements ProcessMessage {}

  /**
   * The workload starts the warm-up of all tasks at once. Background tasks are not awaited, and
   * need a {@link Stop}.
   *
   * @param replyTo receives {@link WorkloadMessage.ProcessFinished} afterwards
   */
  record WarmUp(ActorRef<? super WorkloadMessage.ProcessFinished> replyTo)
      implements ProcessMessage {}

  /**
   * The workload starts the measured phase, in which all tasks run their access patterns.
   *
   * @param replyTo receives {@link WorkloadMessage.ProcessFinished} afterwards
   */
  record Run(ActorRef<? super WorkloadMessage.ProcessFinished> replyTo) implements ProcessMessage {}

  /**
   * The workload stops the background tasks, because the work that it was waiting for has ended.
   *
   * @param replyTo receives {@link WorkloadMessage.ProcessFinished} afterwards
   */
  record Stop(ActorRef<? super WorkloadMessage.ProcessFinished> replyTo)
      implements ProcessMessage {}

  /** The OOM killer asks whether the process has exited. The reply is {@link OomMessage.Probed}. */
  record Probe(ActorRef<OomMessage> replyTo) implements ProcessMessage {}

  /**
   * A task reports that it has made all its accesses, or that the process of a build was killed.
   *
   * @param task the task's number
   */
  record TaskFinished(int task, boolean killed) implements ProcessMessage {

    /** Creates the report of a normal end. */
    public TaskFinished(int task) {
      this(task, false);
    }
  }

  /**
   * Answers {@link VmaMessage.Populate} when every page has been written once.
   *
   * @param vma the VMA's number
   */
  record VmaPopulated(int vma) implements ProcessMessage {}
}
