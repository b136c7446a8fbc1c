package io.faultline.actors.memory;

import io.faultline.config.Kernel;

/** Makes the parts of one LRU policy. The lists come first, because a layout fills them. */
public interface LruKind {

  /** How the rest of the machine behaves under this policy. */
  LruTraits traits(Kernel kernel);

  /** The empty lists of a cgroup. They report their changes to the share. */
  Lruvec newLruvec(Frames frames, NodeLists.Share share);

  /** The state that the policy keeps for one reclaim. */
  LruPolicy.Scan newScan();

  /**
   * The policy of a machine whose cgroups all exist.
   *
   * @param minTtlExpired invokes the OOM killer for {@code min_ttl_ms}
   */
  LruPolicy newPolicy(
      MemoryState state,
      Memory.Surroundings outside,
      Neighbours neighbours,
      Runnable minTtlExpired);
}
