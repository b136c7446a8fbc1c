package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.NodeLists;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The generations of a group's anonymous or file pages: a half of {@code struct lru_gen_folio}. A
 * frame says itself which generation it belongs to; the list that it is on may lag behind until a
 * scan sorts it.
 */
final class Generations {

  /** {@code MIN_NR_GENS}: generations that eviction leaves alone. */
  static final int MIN = 2;

  /** {@code MAX_NR_GENS}. */
  static final int MAX = 4;

  private final Frames frames;
  private final NodeLists.@Nullable Share share;
  private final FrameList[] lists = new FrameList[MAX];
  private final int[] pages = new int[MAX];
  private final Tiers tiers = new Tiers();
  private long minSeq;
  private long maxSeq = MIN + 1;
  private boolean walking;
  private long minSeqBeforeScan;
  private long maxSeqBeforeScan;
  private final @Nullable PmdFilter[] filters = new PmdFilter[2];
  private int filterOffset;
  private boolean racedWithWrites;

  /** Generations that belong to no cgroup. */
  Generations(Frames frames) {
    this(frames, null);
  }

  Generations(Frames frames, NodeLists.@Nullable Share share) {
    this.frames = frames;
    this.share = share;
    for (int i = 0; i < MAX; i++) {
      lists[i] = new FrameList(frames, share);
    }
  }

  Tiers tiers() {
    return tiers;
  }

  /** The youngest generation. */
  long maxSeq() {
    return maxSeq;
  }

  /** The oldest generation that may have pages. */
  long minSeq() {
    return minSeq;
  }

  /** Generations that there are. */
  int count() {
    return (int) (maxSeq - minSeq) + 1;
  }

  /** Pages of a generation. */
  int pages(long seq) {
    return pages[slot(seq)];
  }

  /** All pages on the lists. */
  int size() {
    int sum = 0;
    for (int i = 0; i < MAX; i++) {
      sum += lists[i].size();
    }
    return sum;
  }

  /** Pages that count as active: those of the two youngest generations. */
  int active() {
    return pages(maxSeq) + pages(maxSeq - 1);
  }

  FrameList oldest() {
    return lists[slot(minSeq)];
  }

  FrameList list(long seq) {
    return lists[slot(seq)];
  }

  private static int slot(long seq) {
    return (int) (seq % MAX);
  }

  /** Puts a page into a generation, at the end that is evicted last. */
  void addHead(int frame, long seq) {
    join(frame, seq);
    lists[slot(seq)].addHead(frame);
  }

  /** Puts a page into a generation, at the end that is evicted first. */
  void addTail(int frame, long seq) {
    join(frame, seq);
    lists[slot(seq)].addTail(frame);
  }

  private void join(int frame, long seq) {
    frames.generation(frame, slot(seq));
    pages[slot(seq)] += frames.pages(frame);
    changed();
  }

  private void changed() {
    if (share != null) {
      share.changed();
    }
  }

  /** Takes a page off its list. */
  void remove(int frame) {
    pages[frames.generation(frame)] -= frames.pages(frame);
    frames.list(frame).remove(frame);
  }

  /** A page that is on a list was found young: {@code folio_update_gen}. */
  void promote(int frame) {
    if (frames.floats(frame)) {
      frames.list(frame).misplaced(frame);
    }
    pages[frames.generation(frame)] -= frames.pages(frame);
    join(frame, maxSeq);
  }

  /** Whether a page that is on a list is of the youngest generation. */
  boolean youngest(int frame) {
    return frames.generation(frame) == slot(maxSeq);
  }

  /** How far the generation of a page on a list is below the youngest. */
  int below(int frame) {
    return (slot(maxSeq) - frames.generation(frame) + MAX) % MAX;
  }

  /** Whether a page on the list of a generation was promoted; then it goes to where it belongs. */
  boolean sortPromoted(int frame, long seq) {
    int generation = frames.generation(frame);
    if (generation == slot(seq)) {
      return false;
    }
    frames.list(frame).remove(frame);
    lists[generation].addHead(frame);
    return true;
  }

  /** The oldest generation that has pages, or that eviction leaves alone. */
  long oldestInUse() {
    long seq = minSeq;
    while (seq + MIN <= maxSeq && lists[slot(seq)].size() == 0) {
      seq++;
    }
    return seq;
  }

  /** Forgets the generations before one, which have no pages. */
  boolean dropBefore(long seq) {
    long before = minSeq;
    minSeq = Math.max(minSeq, seq);
    if (minSeq > before) {
      tiers.halve();
      changed();
    }
    return minSeq > before;
  }

  /** Begins a new generation: {@code inc_max_seq}. */
  void begin() {
    if (count() == MAX) {
      moveOldestOn();
    }
    maxSeq++;
    changed();
  }

  private void moveOldestOn() {
    FrameList oldest = oldest();
    while (oldest.size() > 0) {
      int frame = oldest.tail();
      if (!sortPromoted(frame, minSeq)) {
        remove(frame);
        addHead(frame, minSeq + 1);
      }
    }
    minSeq++;
  }

  /** Whether an aging is under way. */
  boolean walking() {
    return walking;
  }

  void walking(boolean underWay) {
    walking = underWay;
  }

  /**
   * Which parts of a VMA's page table the next aging looks at: those where young pages lay dense
   * before ({@code lruvec->mm_state.filters}); null for all.
   */
  @Nullable BitSet toWalk(int vma) {
    PmdFilter filter = filters[filterOf(maxSeq)];
    return filter == null ? null : filter.of(vma);
  }

  /** {@code filter_gen_from_seq}. */
  private int filterOf(long seq) {
    return (int) ((seq + filterOffset) & 1);
  }

  /** Notes that proactive reclaim has begun a generation while writes were pending. */
  void racedWithWrites() {
    racedWithWrites = true;
  }

  /**
   * Decides which filter the first walk after a push-out uses. Linux keeps aging until the last
   * writes end. It skips the sleeping processes, so the two filters alternate without being reset,
   * and timing decides which comes next. An even seed takes that of the even generations. The
   * generations keep their numbers, because shadow entries refer to them.
   *
   * <p>Source: {@code iterate_mm_list} in mm/vmscan.c, 7.3 [V]; traces of 6.12.122 and 7.3.8 [R].
   */
  void chooseFilter(long seed) {
    if (racedWithWrites) {
      filterOffset = (int) ((seed - maxSeq) & 1);
    }
  }

  /** Begins the filter of the aging after the next one. */
  void beginFilter() {
    filters[filterOf(maxSeq + 1)] = new PmdFilter();
  }

  /**
   * What was evicted before the machine started was walked for: both filters exist, with nothing in
   * them.
   */
  void walkedBefore() {
    for (int i = 0; i < filters.length; i++) {
      if (filters[i] == null) {
        filters[i] = new PmdFilter();
      }
    }
  }

  /**
   * Takes over the numbers of another's generations, which are empty, and what its walks left.
   *
   * @param even whether the youngest has an even number; if need be one more has come and gone
   */
  void resume(Generations other, boolean even) {
    int further = (other.maxSeq % 2 == 0) == even ? 0 : 1;
    minSeq = other.minSeq + further;
    maxSeq = other.maxSeq + further;
    changed();
    System.arraycopy(other.filters, 0, filters, 0, filters.length);
  }

  /**
   * Parts of a page table where young pages lie dense.
   *
   * @param next whether a walk found them, for the one that follows it; else the next walk comes by
   */
  void dense(int vma, int[] pmds, boolean next) {
    PmdFilter filter = filters[filterOf(maxSeq + (next ? 1 : 0))];
    if (filter != null) {
      for (int pmd : pmds) {
        filter.of(vma).set(pmd);
      }
    }
  }

  /** Whether only those are left that eviction leaves alone. */
  boolean usedUp() {
    return minSeq + MIN > maxSeq;
  }

  /**
   * Whether the generation that a page was evicted from is the oldest still, or is as far from the
   * youngest as generations can be ({@code lru_gen_test_recent}).
   */
  boolean recent(int evictedFrom, boolean anyThatCanBe) {
    return anyThatCanBe ? maxSeq - evictedFrom < MAX : minSeq == evictedFrom;
  }

  /** Moves a page to the head of the generation that is so far below the youngest. */
  void moveToHead(int frame, int below) {
    remove(frame);
    addHead(frame, Math.max(maxSeq - below, minSeq));
  }

  boolean isMisplaced(int frame) {
    return !frames.list(frame).equals(lists[frames.generation(frame)]);
  }

  void landDrained() {
    for (FrameList list : lists) {
      list.landDrained();
    }
  }

  int hideFloating() {
    minSeqBeforeScan = minSeq;
    maxSeqBeforeScan = maxSeq;
    int all = 0;
    for (int i = 0; i < MAX; i++) {
      int count = lists[i].hideFloating();
      pages[i] -= count;
      all += count;
    }
    return all;
  }

  /** If the scan has changed the generations, each page keeps its distance from the youngest. */
  void showFloating() {
    for (int i = 0; i < MAX; i++) {
      pages[i] += lists[i].showFloating();
    }
    if (minSeq == minSeqBeforeScan && maxSeq == maxSeqBeforeScan) {
      return;
    }
    for (int frame :
        Arrays.stream(lists).flatMapToInt(list -> Arrays.stream(list.floatingPages())).toArray()) {
      long rank = frames.list(frame).rankOf(frame);
      moveToHead(frame, (slot(maxSeqBeforeScan) - frames.generation(frame) + MAX) % MAX);
      frames.list(frame).lift(frame, rank);
    }
  }
}
