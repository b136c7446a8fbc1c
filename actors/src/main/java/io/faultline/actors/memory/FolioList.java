package io.faultline.actors.memory;

import io.faultline.actors.memory.ReclaimJob.Outcome;
import io.faultline.config.CpuCosts;
import io.faultline.protocol.SwapEntry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The batch of a reclaim, the {@code folio_list} of {@code shrink_folio_list}: folios that were
 * taken off their list, named by their heads, and what has come of each. There are at most 64, so a
 * set of them is a {@code long} with a bit for each place in the batch. A longer list, as a split
 * leaves it, is worked off in several batches.
 */
public final class FolioList {

  private final Frames frames;
  private final int[] isolated = new int[Long.SIZE];
  private final int[] vmas = new int[Long.SIZE];
  private final long[] newEntries = new long[Long.SIZE];
  private final long[] byOutcome = new long[Outcome.values().length];
  private int size;
  private long large;

  /** Isolated folios that wait for a later batch. */
  private final ArrayDeque<Integer> later = new ArrayDeque<>(0);

  private long settled;
  private long withNewEntry;

  /** Old pages that are still mapped, and those of them that have no slot yet. */
  long old;

  long withoutSlot;

  /** Old folios that have to be split before their pages can go. */
  long toSplit;

  /** See {@link LruPolicy#pins}. It is set before each batch of inactive pages. */
  long pinned;

  /** The pages whose mapping the swap cache has just reported. */
  long mappedByCache;

  /** The VMAs that have not reported their accessed bits yet. */
  int answersAwaited;

  /** Whether the time to reclaim the mapped pages has passed before they are unmapped. */
  boolean paid;

  /** The folios for which slots were requested. */
  int foliosAsked;

  /** The slots that are reserved against the cgroup's swap limit. */
  int slotsReserved;

  int pagesWritten;

  /** They outlast {@link #clear}. */
  final FreeFolios evicted = new FreeFolios();

  FolioList(Frames frames) {
    this.frames = frames;
  }

  /** Place of the first page of a set. */
  public static int first(long set) {
    return Long.numberOfTrailingZeros(set);
  }

  /** A set without its first page. */
  public static long rest(long set) {
    return set & (set - 1);
  }

  public int size() {
    return size;
  }

  /** The pages of all folios. */
  public int pages() {
    return pages(all());
  }

  /** The pages of a set of folios. */
  public int pages(long set) {
    int pages = Long.bitCount(set & ~large);
    for (long rest = set & large; rest != 0; rest = rest(rest)) {
      pages += frames.pages(isolated[first(rest)]);
    }
    return pages;
  }

  /** Counts the page table entries that map a set of folios. */
  int entries(long set) {
    int entries = Long.bitCount(set & ~large);
    for (long rest = set & large; rest != 0; rest = rest(rest)) {
      entries += CpuCosts.entries(frames.pages(isolated[first(rest)]));
    }
    return entries;
  }

  /** The folios that were larger than a page when they joined the batch. */
  long large() {
    return large;
  }

  /** Has an isolated folio wait for a later batch, behind those that wait already. */
  void addLater(int frame) {
    frames.isolate(frame, Long.SIZE);
    later.addLast(frame);
  }

  /** The same ahead of them. */
  void addNext(int frame) {
    frames.isolate(frame, Long.SIZE);
    later.addFirst(frame);
  }

  /** Leaves all but the first folios for the next batch. None may have been looked at. */
  void shorten(int folios) {
    while (size > folios) {
      addNext(isolated[--size]);
    }
    large &= all();
  }

  /**
   * Sorts the folios by owner and index. Owners keep the order of their first folios. None may have
   * an outcome yet.
   */
  void sortByOwner() {
    int[] before = Arrays.copyOf(isolated, size);
    List<Integer> owners = Arrays.stream(before).mapToObj(frames::vma).toList();
    List<Integer> places =
        IntStream.range(0, size)
            .boxed()
            .sorted(
                Comparator.<Integer>comparingInt(place -> owners.indexOf(owners.get(place)))
                    .thenComparingInt(
                        place -> owners.get(place) == Frames.NONE ? 0 : frames.page(before[place])))
            .toList();
    long reported = mappedByCache;
    size = 0;
    large = 0;
    mappedByCache = 0;
    for (int place : places) {
      mappedByCache |= ((reported >>> place) & 1) << size;
      add(before[place]);
    }
  }

  boolean hasLater() {
    return !later.isEmpty();
  }

  int takeLater() {
    return later.removeFirst();
  }

  public int frame(int place) {
    return isolated[place];
  }

  /** Begins another batch. */
  void clear() {
    size = 0;
    settled = 0;
    Arrays.fill(byOutcome, 0);
    withNewEntry = 0;
    old = 0;
    withoutSlot = 0;
    mappedByCache = 0;
    large = 0;
    toSplit = 0;
    paid = false;
    foliosAsked = 0;
    slotsReserved = 0;
    pagesWritten = 0;
  }

  /** Takes a frame that is off its list. */
  public void add(int frame) {
    frames.isolate(frame, size);
    large |= frames.pages(frame) > 1 ? 1L << size : 0;
    isolated[size++] = frame;
  }

  /**
   * Makes the empty batch of the last folios of a list, with at least so many pages if it has them.
   */
  public void takeTail(FrameList list, int pages) {
    int before = list.size();
    size = list.cutTail(isolated, Math.min(pages, before));
    for (int place = 0; before - list.size() > size && place < size; place++) {
      large |= frames.pages(isolated[place]) > 1 ? 1L << place : 0;
    }
  }

  /** The pages that have no outcome yet. */
  long pending() {
    return all() & ~settled;
  }

  long all() {
    return size == 0 ? 0 : -1L >>> -size;
  }

  void settle(int place, Outcome outcome) {
    settleAll(1L << place, outcome);
  }

  void settleAll(long set, Outcome outcome) {
    settled |= set;
    byOutcome[outcome.ordinal()] |= set;
  }

  /** The pages that have an outcome. */
  public long with(Outcome outcome) {
    return byOutcome[outcome.ordinal()];
  }

  public boolean has(int place, Outcome outcome) {
    return (with(outcome) >>> place & 1) != 0;
  }

  /**
   * Ends the isolation of pages. Says whether all are of the first one's group, and can go back to
   * its lists together.
   */
  boolean goBack(long set) {
    int group = frames.group(isolated[first(set)]);
    boolean all = true;
    for (long rest = set; rest != 0; rest = rest(rest)) {
      int frame = isolated[first(rest)];
      all &= frames.justGoesBack(frame, group);
      frames.putBack(frame);
    }
    return all;
  }

  /** Looks up who maps each page now, for {@link #vma}; returns those that nobody is known to. */
  long unmapped() {
    long unmapped = 0;
    for (int place = 0; place < size; place++) {
      int vma = frames.vmaOfFolio(isolated[place]);
      vmas[place] = vma;
      unmapped |= (long) (vma >>> 31) << place; // a branch would be guessed wrong half of the time
    }
    return unmapped;
  }

  int vma(int place) {
    return vmas[place];
  }

  /** Those of a set of mapped pages that the VMA of its first one maps. */
  long ofFirstVma(long set) {
    int vma = vmas[first(set)];
    long same = 0;
    for (long rest = set; rest != 0; rest = rest(rest)) {
      int place = first(rest);
      same |= (long) (((vmas[place] ^ vma) - 1) >>> 31) << place;
    }
    return same;
  }

  long underWriteback() {
    long written = 0;
    for (int place = 0; frames.underWriteback() > 0 && place < size; place++) {
      written |= (frames.writeback(isolated[place]) ? 1L : 0) << place;
    }
    return written;
  }

  int[] frames(long set) {
    int[] those = new int[Long.bitCount(set)];
    long rest = set;
    for (int i = 0; i < those.length; i++, rest = rest(rest)) {
      those[i] = isolated[first(rest)];
    }
    return those;
  }

  /** The frames of the pages of a set of folios that a VMA maps, or that none maps. */
  int[] framesOfPages(long set, int vma) {
    if ((set & large) == 0) {
      return frames(set);
    }
    IntStream.Builder those = IntStream.builder();
    for (int head : frames(set)) {
      IntStream.range(0, frames.pages(head))
          .map(index -> frames.frameOf(head, index))
          .filter(frame -> frames.vma(frame) == vma)
          .forEach(those);
    }
    return those.build().toArray();
  }

  /** Gives an old folio its slots, from one on. */
  void newEntry(int place, long entry) {
    newEntries[place] = entry;
    withNewEntry |= 1L << place;
  }

  /** The slot that a page has been given; {@link SwapEntry#NONE} if none. */
  long newEntry(int place) {
    return (withNewEntry >>> place & 1) != 0 ? newEntries[place] : SwapEntry.NONE;
  }

  /** The same for each page of a set of folios. */
  long[] newEntries(long set) {
    long[] those = new long[pages(set)];
    int count = 0;
    for (long rest = set; rest != 0; rest = rest(rest)) {
      long entry = newEntry(first(rest));
      for (int i = 0; i < frames.pages(isolated[first(rest)]); i++) {
        those[count++] = entry == SwapEntry.NONE ? entry : entry + i;
      }
    }
    return those;
  }
}
