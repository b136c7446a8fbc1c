package io.faultline.actors.memory;

import io.faultline.config.MemoryProtection;

/**
 * The flags of {@code scan_control} with which a reclaim that has freed nothing starts over, and
 * tries harder.
 */
public final class ReclaimRetries {

  /** {@code memcg_full_walk}: whether partial walks have freed nothing. */
  private boolean fullWalk;

  /** Whether a pass that scanned only file pages freed nothing. */
  private boolean cacheTrimFailed;

  private boolean noCacheTrim;
  public boolean skippedDeactivate;
  private boolean forceDeactivate;

  /** Whether {@code memory.low} has spared pages, and whether it does so no more. */
  private boolean lowSkipped;

  private boolean lowReclaim;

  ReclaimRetries() {}

  /**
   * {@code do_try_to_free_pages} starts over first to walk the whole subtree, then to deactivate
   * the pages that it left active, then to reclaim what {@code memory.low} protects. Returns
   * whether one of those was left.
   */
  boolean tryHarder(boolean walksPartly) {
    if (walksPartly && !fullWalk) {
      fullWalk = true;
    } else if (skippedDeactivate && !forceDeactivate) {
      forceDeactivate = true;
    } else if (lowSkipped && !lowReclaim) {
      forceDeactivate = false;
      lowReclaim = true;
    } else {
      return false;
    }
    skippedDeactivate = false;
    return true;
  }

  void passEnded(ReclaimPass pass) {
    cacheTrimFailed |= pass.reclaimed() == 0 && pass.trimsCache;
  }

  /** Returns true once, if {@code cache_trim_mode} has failed. It is not used from then on. */
  boolean leavesCacheTrim() {
    boolean leaves = cacheTrimFailed && !noCacheTrim;
    noCacheTrim |= leaves;
    return leaves;
  }

  boolean mayTrimCache() {
    return !noCacheTrim;
  }

  boolean walksFully() {
    return fullWalk;
  }

  boolean forcesDeactivation() {
    return forceDeactivate;
  }

  boolean ignoresLow() {
    return lowReclaim;
  }

  /** The pages that a cgroup with this protection may keep. */
  long protectedPages(MemoryProtection stated) {
    if (lowReclaim || stated.lowPages() <= stated.minPages()) {
      return stated.minPages();
    }
    lowSkipped = true;
    return stated.lowPages();
  }
}
