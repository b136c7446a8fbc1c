package io.faultline.actors.memory;

import java.util.BitSet;

/**
 * The unused readahead from zswap that reclaim has met and could not write. Only Linux 6.16 to
 * 7.3.8 have such pages; see {@link io.faultline.config.KernelRule#WRITES_UNMAPPED_SWAP_CACHE}.
 */
public final class UnwritablePages {

  private final BitSet met = new BitSet();
  private long scans;

  void met(int frame) {
    met.set(frame);
    scans++;
  }

  void freed(int frame) {
    if (scans > 0) {
      met.clear(frame);
    }
  }

  /** How often reclaim has met one since boot. */
  public long scans() {
    return scans;
  }

  /** Whether they are most of the pages on the lists that a reclaim scans. */
  boolean fill(ReclaimJob job, Frames frames) {
    BitSet groups = new BitSet();
    job.groups.forEach(group -> groups.set(group.index()));
    long pages =
        met.stream()
            .filter(frame -> groups.get(frames.group(frame)) && frames.vma(frame) == Frames.NONE)
            .count();
    return 2 * pages > job.groups.stream().mapToLong(Group::listed).sum();
  }
}
