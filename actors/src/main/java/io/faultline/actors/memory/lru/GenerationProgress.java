package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.LruPolicy;
import io.faultline.actors.memory.ReclaimJob;
import org.jspecify.annotations.Nullable;

/** How far one reclaim has come in MGLRU. */
final class GenerationProgress implements LruPolicy.Scan {

  /** Whether kswapd may age cgroups in this pass, and in the next ({@code memcgs_need_aging}). */
  boolean agesInPass;

  boolean agesInNextPass;

  /** The pages of the present cgroup that are to be scanned, and those that have been. */
  long toScan;

  long scanned;

  /** The pages that the last eviction looked at. 0 ends the scan. */
  long evicted;

  /** Whether the scan has begun a generation. */
  boolean aged;

  /** While the scan takes part in an aging, the youngest generation when it joined; otherwise 0. */
  long agesFrom;

  /** Whether another reclaim began the generation that this scan has walked for. */
  boolean overtaken;

  /** {@code need_swapping}: whether the scan has isolated anonymous pages. */
  boolean swapped;

  /** Whether no batch has followed the last new generation yet. */
  boolean justAged;

  /** The present scan with {@code patches.mglru-swappiness}; null without the patch. */
  BalancedScan.@Nullable Rounds rounds;

  static GenerationProgress progress(ReclaimJob job) {
    return (GenerationProgress) job.policyState;
  }
}
