package io.faultline.actors.memory;

import io.faultline.actors.memory.ReclaimJob.Outcome;
import io.faultline.protocol.SwapEntry;
import java.util.Arrays;

/**
 * The batch of a reclaim, the {@code folio_list} of {@code shrink_folio_list}: pages that were
 * taken off their list, and what has come of each. There are at most 64, so a set of them is a
 * {@code long} with a bit for each place in the batch.
 */
public final class FolioList {

  private final Frames frames;
  private final int[] isolated = new int[Long.SIZE];
  private final int[] vmas = new int[Long.SIZE];
  private final long[] newEntries = new long[Long.SIZE];
  private final long[] byOutcome = new long[Outcome.values().length];
  private int size;
  private long settled;
  private long withNewEntry;

  /** Old pages that are still mapped, and those of them that have no slot yet. */
  long old;

  long withoutSlot;

  /** The pages whose mapping the swap cache has just reported. */
  long mappedByCache;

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
  }

  /** Takes a frame that is off its list. */
  public void add(int frame) {
    frames.isolate(frame, size);
    isolated[size++] = frame;
  }

  /** Makes the empty batch of the last frames of a list. */
  public void takeTail(FrameList list, int most) {
    size = Math.min(most, list.size());
    list.cutTail(isolated, size);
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
      int vma = frames.vma(isolated[place]);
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

  /** Gives an old page a slot. */
  void newEntry(int place, long entry) {
    newEntries[place] = entry;
    withNewEntry |= 1L << place;
  }

  /** The slot that a page has been given; {@link SwapEntry#NONE} if none. */
  long newEntry(int place) {
    return (withNewEntry >>> place & 1) != 0 ? newEntries[place] : SwapEntry.NONE;
  }

  long[] newEntries(long set) {
    long[] those = new long[Long.bitCount(set)];
    long rest = set;
    for (int i = 0; i < those.length; i++, rest = rest(rest)) {
      those[i] = newEntry(first(rest));
    }
    return those;
  }
}
