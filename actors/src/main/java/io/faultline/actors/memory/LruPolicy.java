package io.faultline.actors.memory;

import io.faultline.actors.memory.ReclaimJob.Outcome;

/**
 * How pages are kept in order of use, and which of them a reclaim looks at next: what differs
 * between the two lists of old and the generations. {@link Reclaim} does the rest with the pages
 * that it is given. A policy knows a large folio by its head, as one page that weighs {@link
 * Frames#pages}.
 */
public interface LruPolicy {

  /** The state that a policy keeps for one reclaim; see {@link LruKind#newScan}. */
  interface Scan {}

  /** What a scan does next. */
  enum Next {
    /** The job has a batch. */
    BATCH,
    /** VMAs were asked to look for young pages; the scan goes on when all have answered. */
    WALK,
    /** The job promotes {@link GroupScan#promoting} young pages, and goes on after that time. */
    PROMOTE,
    /** Other reclaimers hold too many {@link IsolatedPages}, so this one sleeps. */
    THROTTLE,
    /** The scan is over. */
    OVER
  }

  /**
   * Puts a newly charged page on a list.
   *
   * @param evictionAge age at which it was evicted; {@link
   *     io.faultline.protocol.MemoryMessage#NEVER_EVICTED} or {@link
   *     io.faultline.protocol.MemoryMessage#NEW_IN_OBJECT} for a new page
   * @param inFault whether a fault charges it, not swapoff
   * @return whether it has refaulted as part of the working set ({@code PG_workingset})
   */
  boolean charged(Group group, int frame, int evictionAge, boolean inFault);

  /** The same for a fault in a mapping with {@code MADV_RANDOM} or {@code MADV_SEQUENTIAL}. */
  default boolean chargedWithoutRecency(
      Group group, int frame, int evictionAge, boolean inSwapCache) {
    return charged(group, frame, evictionAge, true);
  }

  /**
   * A page of a file has been read into memory.
   *
   * @param evictionAge as of an anonymous page
   * @return whether it has refaulted as part of the working set ({@code PG_workingset})
   */
  boolean fileRead(Group group, int frame, int evictionAge, boolean inFault);

  /**
   * A page has been mapped.
   *
   * @param activate whether it is in use whatever the kernel generation does at a fault
   * @param object whether it belongs to a tmpfs object, where a fault activates nothing
   */
  void mapped(Group group, int frame, boolean activate, boolean object);

  /** The fault that read a page from swap has freed its slot. */
  default void slotGone(Group group, int frame) {}

  /** A page has been read or written through a file ({@code mark_page_accessed}). */
  void accessed(Group group, int frame);

  /** {@code follow_page_pte} marks a mapped page as accessed, without setting its young bit. */
  default void followed(Group group, int frame) {
    accessed(group, frame);
  }

  /**
   * Applies {@code MADV_COLD} to a listed page, and returns whether it has moved ({@code
   * folio_deactivate}, 6.12 and 7.3).
   */
  default boolean deactivate(Group group, int frame, boolean inSwapCache) {
    throw new IllegalStateException("only the kernel's LRUs support MADV_COLD");
  }

  /** {@code folio_test_active} of a listed page. MGLRU clears that flag when it lists a page. */
  default boolean isActive(Group group, int frame) {
    return false;
  }

  /** The task that missed a page of a {@link FileSet} reads it, after {@link #fileRead}. */
  default void accessedAfterMiss(Group group, int frame) {
    accessed(group, frame);
  }

  /** Several ptes of a page that is looked at were young: as if it had been marked before. */
  default void accessedInSeveral(int frame) {}

  /** A folio has been split. This page has its flags, and its place on a list if it was on one. */
  default void split(Group group, int head, int tail) {}

  /** A page that nobody has any more leaves its list. */
  void removed(Group group, int frame);

  /** An isolated page is freed because its last owner has let go of it. */
  default void dropped(int frame) {}

  /** Another group pays for a page from now on. */
  void paid(Group before, Group payer, int frame);

  /** A page has been written, and can be dropped by the next scan. */
  void written(Group group, int frame);

  /** A page that zswap has brought back to write it, and that may have been written, is listed. */
  void broughtBack(Group group, int frame);

  /** A page that has just been charged leaves its list until {@link #broughtBack}. */
  default void heldBack(Group group, int frame) {
    removed(group, frame);
  }

  /** What the shadow of a page records when the job evicts it now. At least 0. */
  int evictionAge(ReclaimJob job);

  /** An anonymous page is evicted outside reclaim. Returns what its shadow records. */
  default int droppedBehind(Group group) {
    return group.age();
  }

  /** Tier of a page that is evicted, 0 to 3: what its shadow keeps of its use. */
  default int tier(int frame) {
    return 0;
  }

  /** Prepares a pass over the job's cgroups. It may change their order and the priority. */
  default void beginPass(ReclaimJob job) {}

  /** Whether {@code memory.min} or {@code memory.low} exempts the job's present cgroup. */
  default boolean spares(ReclaimJob job) {
    return job.spares();
  }

  /** The scan of the job's present cgroup is over. Returns whether the pass ends with it. */
  default boolean endScan(ReclaimJob job) {
    return job.satisfied();
  }

  /**
   * Passes over cgroups in which a scan would find nothing to do, with the same effect as scanning
   * each of them. The scan of the present cgroup has just found nothing to do.
   *
   * @param from index of the first cgroup that may be passed over
   * @param to index of a later cgroup that has to be visited
   * @return index of the first cgroup that is not passed over
   */
  default int passOver(ReclaimJob job, int from, int to) {
    return from;
  }

  /** A reclaim of this cgroup has stopped. */
  default void finished(Group target) {}

  /** The memcg statistics of a cgroup and its descendants are flushed. */
  default void flushStats(Group group) {}

  /** Begins to scan the job's present group at its present priority. */
  void begin(ReclaimJob job);

  /** Gives the job a batch of isolated pages, or says why not. */
  Next next(ReclaimJob job);

  /** The VMAs that a walk asked have all answered. */
  default void walked(ReclaimJob job) {}

  /** Pages that were found young on the way; they need not be of the batch. */
  default void foundYoung(ReclaimJob job, int[] young, int vma, int[] densePmds) {}

  /** Pages that wait to be put elsewhere are ({@code lru_add_drain}). */
  default void drain() {}

  /**
   * Whether a per-CPU batch has a reference to an isolated anonymous page. Reclaim gives such a
   * page its slot and unmaps it, but {@code pageout} and {@code __remove_mapping} then refuse it.
   * Its write follows in a later scan, out of the order of the slots.
   *
   * <p>Source: {@code lru_gen_look_around} and {@code is_page_cache_freeable}, 6.12.122 [V].
   */
  default boolean pins(int frame) {
    return false;
  }

  /**
   * Whether a page of the batch stays. A policy with {@link LruTraits#judgesEveryPage} is asked
   * about each page that is neither locked nor under writeback.
   */
  default boolean keeps(ReclaimJob job, int frame, boolean young) {
    return young;
  }

  /**
   * What becomes of a page of the batch that is young, locked, or of the active list.
   *
   * @param slot whether it is young and has a slot
   */
  Outcome inUse(ReclaimJob job, int frame, boolean young, boolean slot);

  /** Puts a set of pages of a batch back that were not freed, in their order; all are of a kind. */
  void putBack(Group group, FolioList batch, long set);

  /** A page of the group has been freed. */
  void freed(Group group, int frame);

  /** A batch of inactive pages is done. So many were written, and so many were not freed. */
  default void noteCost(ReclaimJob job, int written, int rotated) {}
}
