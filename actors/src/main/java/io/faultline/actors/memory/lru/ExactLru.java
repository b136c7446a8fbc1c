package io.faultline.actors.memory.lru;

import static io.faultline.actors.memory.FolioList.first;
import static io.faultline.actors.memory.FolioList.rest;
import static io.faultline.actors.memory.lru.ExactLruvec.list;

import io.faultline.actors.memory.FolioList;
import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.LruPolicy;
import io.faultline.actors.memory.LruPolicy.Next;
import io.faultline.actors.memory.Memory;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.ReclaimJob;
import io.faultline.actors.memory.ReclaimJob.Obstacle;
import io.faultline.actors.memory.ReclaimJob.Outcome;

/**
 * One list of anonymous pages in the exact order of their last access, from whose tail single pages
 * go. No kernel does that, since it would have to be told of every access; simulators of caches do.
 */
final class ExactLru implements LruPolicy {

  /** How far one reclaim has come. */
  static final class Progress implements Scan {
    /** The pages of the present cgroup that it may still look at. */
    private long toScan;
  }

  private final Frames frames;
  private final ClassicCandidates candidates;

  ExactLru(MemoryState state) {
    this.frames = state.frames();
    this.candidates = new ClassicCandidates(state, Group::isProtected);
  }

  @Override
  public boolean charged(Group group, int frame, int evictionAge, boolean inFault) {
    list(group).addHead(frame);
    return evictionAge >= 0; // every page that comes back counts as working set
  }

  @Override
  public boolean fileRead(Group group, int frame, int evictionAge, boolean inFault) {
    throw new IllegalStateException("file pages are kept by the kernel's lists alone");
  }

  @Override
  public void mapped(Group group, int frame, boolean activate, boolean object) {
    // it was charged for the same access
  }

  @Override
  public void accessed(Group group, int frame) {
    if (frames.onList(frame)) {
      list(group).moveToHead(frame);
    }
  }

  @Override
  public void removed(Group group, int frame) {
    frames.list(frame).remove(frame);
  }

  @Override
  public void paid(Group before, Group payer, int frame) {
    frames.list(frame).remove(frame);
    list(payer).addHead(frame);
  }

  @Override
  public void written(Group group, int frame) {
    frames.list(frame).remove(frame);
    list(group).addTail(frame);
  }

  @Override
  public void broughtBack(Group group, int frame) {
    putBack(group, frame, true);
  }

  @Override
  public int evictionAge(ReclaimJob job) {
    return job.group().age();
  }

  /**
   * One scan meets every page. If it frees none, it is repeated only at the last priority, and not
   * at all while swap is full or refuses pages.
   */
  @Override
  public void begin(ReclaimJob job) {
    boolean due =
        job.round().priority == ReclaimJob.DEF_PRIORITY
            || job.round().priority == 0
            || job.reclaimed() > 0;
    boolean full =
        !job.maySwap(1) || job.hasMet(Obstacle.FULL_SWAP) || job.hasMet(Obstacle.REFUSED_PAGE);
    boolean filesOnly = job.swappiness(ScanBalance.MAX_SWAPPINESS) == 0;
    progress(job).toScan = due && !full && !filesOnly ? list(job.group()).size() : 0;
  }

  @Override
  public int passOver(ReclaimJob job, int from, int to) {
    return candidates.first(from, to, 1, 1, 1, 1);
  }

  @Override
  public Next next(ReclaimJob job) {
    FrameList list = list(job.group());
    if (job.satisfied() || progress(job).toScan == 0 || list.size() == 0) {
      return Next.OVER;
    }
    int frame = list.tail();
    if (!job.chooses(frames, frame)) {
      return Next.OVER;
    }
    job.scan.agingActive = false;
    job.scan.ofFiles = false;
    // Without free slots, only a page that has one can go. The search for it need not be exact.
    boolean searches = job.group().slotsLeft() < 1 && !job.shrinksAll();
    int most =
        !job.shrinksAll() ? (int) Math.min(progress(job).toScan, Memory.SWAP_CLUSTER_MAX) : 1;
    job.batch.takeTail(list, searches ? most : takenTogether(job, list, most));
    progress(job).toScan = Math.max(0, progress(job).toScan - job.batch.pages());
    return Next.BATCH;
  }

  /**
   * Pages under writeback cannot be evicted, so they are passed over together. A write to {@code
   * memory.reclaim} also scans pages that are being read again and again, because it does not wait
   * for them. Only the swap cache knows which unmapped pages those are. The batch is therefore no
   * larger than the rest of the goal, so that it has only pages that the scan would reach anyway.
   */
  private int takenTogether(ReclaimJob job, FrameList list, int most) {
    int pages = list.countAtTail(most, frames::writeback);
    if (pages == 0 && job.isOfWriter() && job.hasMet(Obstacle.BUSY_PAGES)) {
      int missing = (int) Math.min(most, job.goal - job.reclaimed());
      pages = list.countAtTail(missing, head -> frames.vmaOfFolio(head) == Frames.NONE);
    }
    return Math.max(1, pages);
  }

  @Override
  public Outcome inUse(ReclaimJob job, int frame, boolean young, boolean slot) {
    return Outcome.KEEP;
  }

  @Override
  public void putBack(Group group, FolioList batch, long set) {
    for (long rest = set; rest != 0; rest = rest(rest)) {
      putBack(group, batch.frame(first(rest)), batch.has(first(rest), Outcome.WRITEBACK));
    }
  }

  private void putBack(Group group, int frame, boolean pagedOut) {
    if (pagedOut && !frames.writeback(frame)) { // written already
      list(group).addTail(frame);
    } else {
      list(group).addHead(frame);
    }
  }

  @Override
  public void freed(Group group, int frame) {
    group.growOlder(frames.pages(frame));
  }

  private static Progress progress(ReclaimJob job) {
    return (Progress) job.policyState;
  }
}
