package io.faultline.actors.vma;

import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MmMessage.Purpose;
import java.util.EnumSet;
import java.util.Set;

/** Which lock a kernel takes for what. */
public final class MmLockRules {
  private final Set<Purpose> underVmaLock = EnumSet.noneOf(Purpose.class);
  private final boolean retriesUnderVmaLock;
  final boolean hasVmaLocks;
  final boolean munmapDowngrades;
  final boolean vmaReadahead;

  /** With {@code readsAhead} false, all faults bypass the readahead state. */
  public MmLockRules(Experiment experiment, boolean readsAhead) {
    Kernel kernel = experiment.kernel();
    hasVmaLocks = KernelRule.ANONYMOUS_FAULT_LOCKS_VMA.in(kernel);
    for (Purpose purpose : Purpose.values()) {
      boolean locksVma =
          switch (purpose) {
            case ANONYMOUS_FAULT -> hasVmaLocks;
            case SWAP_FAULT -> KernelRule.SWAP_FAULT_LOCKS_VMA.in(kernel);
            case FILE_FAULT, TMPFS_FAULT -> KernelRule.FILE_FAULT_LOCKS_VMA.in(kernel);
            case DONTNEED -> KernelRule.DONTNEED_LOCKS_VMA.in(kernel);
            case PAGEOUT, WILLNEED, COLD, MUNMAP, MMAP, MMAP_NEW -> false;
          };
      if (locksVma) {
        underVmaLock.add(purpose);
      }
    }
    retriesUnderVmaLock = KernelRule.RETRY_UNDER_VMA_LOCK.in(kernel);
    munmapDowngrades = KernelRule.MUNMAP_DOWNGRADES.in(kernel);
    vmaReadahead = readsAhead && experiment.readahead().vma();
  }

  /** Whether the VMA's lock is enough. Otherwise, the task needs {@code mmap_lock}. */
  boolean locksVma(Purpose purpose, boolean retry) {
    return underVmaLock.contains(purpose) && (!retry || retriesUnderVmaLock);
  }
}
