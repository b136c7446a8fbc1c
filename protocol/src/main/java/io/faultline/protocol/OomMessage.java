package io.faultline.protocol;

import akka.actor.typed.ActorRef;

/**
 * Messages to the out-of-memory (OOM) killer, which also kills on behalf of daemons. The
 * {@linkplain io.faultline.protocol package comment} defines the terms.
 */
public sealed interface OomMessage {

  /** What caused a kill. */
  enum Killer {
    /** The kernel, because the machine was out of memory. */
    MACHINE("kernel-machine"),
    /** The kernel, because a cgroup was at its {@code memory.max}. */
    CGROUP("kernel-cgroup"),
    /** The kernel, because kswapd found nothing older than MGLRU's {@code min_ttl_ms}. */
    MIN_TTL("kernel-min-ttl"),
    SYSTEMD_OOMD("systemd-oomd"),
    KUBELET("kubelet"),
    /** A fault on a page that could not be read. This is not an OOM kill. */
    SIGBUS("SIGBUS");

    private final String word;

    Killer(String word) {
      this.word = word;
    }

    /** Whether the kernel's OOM killer acted. Only its kills count in {@code oom_kill}. */
    public boolean isKernel() {
      return this == MACHINE || this == CGROUP || this == MIN_TTL;
    }

    /** The subject of a sentence, such as "the OOM killer". */
    public String subject() {
      return isKernel() ? "the OOM killer" : this == KUBELET ? "the kubelet" : word;
    }

    /** Its name in JSON. */
    @Override
    public String toString() {
      return word;
    }
  }

  /** A request to kill in a cgroup and its descendants. */
  sealed interface Request extends OomMessage {

    /** The index of the cgroup; 0 for the whole machine. */
    int group();

    /** What asks for the kill. */
    Killer killer();

    /** The cause, as a clause that can follow "because". */
    String why();
  }

  /**
   * Memory asks for a process to be chosen and killed ({@code out_of_memory}). The reply is {@link
   * MemoryMessage.OomHandled}.
   */
  record Invoke(int group, Killer killer, String why) implements Request {}

  /**
   * A daemon sends SIGKILL to all processes of a cgroup and its descendants, whatever their {@code
   * oom_score_adj}. There is no answer, and no effect if none of them is alive.
   */
  record KillGroup(int group, Killer killer, String why) implements Request {}

  /**
   * A daemon asks which cgroups have a live process. This kills nothing. The reply is {@link
   * DaemonMessage.Populated}.
   */
  record ListPopulated(Killer killer, ActorRef<? super DaemonMessage.Populated> replyTo)
      implements Request {

    @Override
    public int group() {
      return 0;
    }

    @Override
    public String why() {
      return "";
    }
  }

  /**
   * Answers {@link VmaMessage.CountPages}.
   *
   * @param resident private pages in memory, or on their way there
   * @param shared resident pages of a tmpfs object or a file
   * @param pageTables the pages of page tables that map the range
   */
  record Counted(int process, long resident, long swapped, long shared, long pageTables)
      implements OomMessage {}

  /** Answers {@link ProcessMessage.Probe}. A process is alive until it has exited. */
  record Probed(int process, boolean alive) implements OomMessage {}

  /** Answers {@link TaskMessage.Kill} once the task has stopped making accesses. */
  record Died(int process) implements OomMessage {}

  /** A fault has ended with {@code VM_FAULT_SIGBUS}, which kills the process of its task. */
  record BusError(int task, String why, ActorRef<? super VmaMessage.Signaled> replyTo)
      implements Request {
    @Override
    public int group() {
      return 0;
    }

    @Override
    public Killer killer() {
      return Killer.SIGBUS;
    }
  }
}
