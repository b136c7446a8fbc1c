package io.faultline.config.diagnosis;

import java.util.List;

/**
 * What a log or a status says about one kill.
 *
 * @param victim the name of a process, a cgroup or a container; empty if the report is cut off
 * @param pid 0 if it is not known
 * @param readings the machine at that moment, and the cgroup whose limit or pressure led to the
 *     kill
 * @param occupants the processes that the report lists
 */
public record KillReport(
    By by, String victim, long pid, List<Reading> readings, List<Occupant> occupants) {

  /** Who killed, and for which reason. */
  public enum By {
    /** The kernel, because the machine was out of memory. */
    KERNEL_FOR_MACHINE,
    /** The kernel, because a cgroup was at its limit. */
    KERNEL_FOR_CGROUP,
    /** The kernel, for either reason. The status OOMKilled of a container does not say which. */
    KERNEL,
    OOMD_FOR_SWAP,
    OOMD_FOR_PRESSURE,
    EARLYOOM,
    KUBELET
  }
}
