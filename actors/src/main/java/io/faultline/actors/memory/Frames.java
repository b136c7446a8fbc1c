package io.faultline.actors.memory;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The page frames of a machine, the little of {@code struct page} that reclaim needs: who maps a
 * frame, which group pays for it, and its place on an LRU list. What is known of a frame lies
 * together, since most of it is wanted at once. The arrays grow with the frames in use.
 */
public final class Frames {

  /** No frame, VMA or page. */
  public static final int NONE = -1;

  /** Frames that can be in use at once: a page less than 1 TiB. */
  private static final int MOST = (1 << 28) - 1;

  private static final int IN_USE = 1;
  private static final int REFERENCED = 2;
  private static final int WRITEBACK = 4;
  private static final int ISOLATED = 8;
  private static final int LEAVING = 16;
  private static final int POOL = 32;
  private static final int GONE = 64;
  private static final int FILE = 128;

  /** See {@link FloatingPages}. */
  private static final int FLOATS = 1 << 15;

  private static final int ROW_SHIFT = 2;

  /** Flags, generation and, in the upper half, group. */
  private static final int FLAGS = 0;

  private static final int VMA = 1;
  private static final int PAGE = 2;

  /** The list that a frame is on, or the complement of its index in a batch. */
  private static final int PLACE = 3;

  private static final int GENERATION_SHIFT = 8;
  private static final int GENERATION_MASK = 3 << GENERATION_SHIFT;

  /** What the generations remember of a page while it is in memory. */
  public enum Mark {
    /** It was found young once ({@code PG_referenced}). */
    SEEN,
    /** It was found young since, but by no walk. */
    SEEN_TWICE,
    /** A page of a file was read a third time. */
    SEEN_THRICE,
    /** And a fourth. */
    SEEN_OFTEN,
    /** It is of the working set ({@code PG_workingset}). */
    WORKINGSET;

    private static final int SHIFT = 10;

    private int bit() {
      return 1 << (SHIFT + ordinal());
    }
  }

  private static final int GROUP_SHIFT = 16;
  private static final int GROUP_MASK = 0xffff << GROUP_SHIFT;

  private static final int NO_LIST = 0;

  /** The CPUs whose batch may have a page that does not float on the right list. */
  final BitSet changedBatches = new BitSet();

  /** The lists whose floating pages are hidden from a scan. */
  int hidingLists;

  private final long total;
  private FrameList[] lists = new FrameList[16];
  private int listCount;
  private int[] rows = new int[1024 << ROW_SHIFT];

  /** Where on its list each one is. */
  private int[] positions = new int[1024];

  /** The large folio of each frame. It is shorter than the others while there is none. */
  private @Nullable Folio[] folios = new Folio[0];

  private int[] released = new int[1024];
  private int releasedCount;
  private int everUsed;
  private int leaving;
  private int underWriteback;
  private int inSlab;
  private long inTables;

  @SuppressWarnings("UnusedVariable") // what nobody keeps the compiler would not read
  private int prefetched;

  /**
   * Free memory.
   *
   * @param total number of frames, at least 1
   */
  public Frames(long total) {
    this.total = total;
  }

  /** Number of frames. */
  public long total() {
    return total;
  }

  /** Frames that hold nothing. */
  public long free() {
    return total - everUsed + releasedCount - inSlab - inTables;
  }

  /** Frames that {@link Bios} has taken. They are only counted, and have no numbers. */
  public int inSlab() {
    return inSlab;
  }

  void inSlab(int pages) {
    inSlab = pages;
  }

  /** Frames that hold page tables. They too are only counted. */
  public long inTables() {
    return inTables;
  }

  /** Sets frames aside for page tables, before the machine starts. */
  public void addTables(long pages) {
    inTables = Math.min(inTables + pages, mostPageTables(total));
  }

  /** Page tables are never freed here, so they get at most a sixteenth of memory or of a limit. */
  static long mostPageTables(long pages) {
    return pages / 16;
  }

  /** Frames in use, apart from page tables. */
  public long used() {
    return total - free() - inTables;
  }

  /** Takes a free frame for a group; the caller has made sure that there is one. */
  int allocate(int group) {
    int frame;
    if (releasedCount > 0) {
      frame = released[--releasedCount];
    } else if (everUsed < total) {
      frame = everUsed++;
      if (frame == released.length) {
        grow();
      }
    } else {
      throw new IllegalStateException("no free frame");
    }
    int row = frame << ROW_SHIFT;
    rows[row + FLAGS] = IN_USE | group << GROUP_SHIFT;
    rows[row + VMA] = NONE;
    rows[row + PAGE] = NONE;
    rows[row + PLACE] = NO_LIST;
    return frame;
  }

  /** Has the processor fetch frames side by side; one by one it would wait for each. */
  void prefetch(int[] those, int from, int to) {
    int any = 0;
    for (int i = from; i < to; i++) {
      int frame = those[i] & ~(those[i] >> 31); // 0 for none
      any |= get(frame, FLAGS) | positions[frame];
    }
    prefetched = any;
  }

  /** The same for those that are allocated next. */
  void prefetchFree(int count) {
    prefetch(released, Math.max(0, releasedCount - count), releasedCount);
  }

  private void grow() {
    if (released.length == MOST) {
      throw new IllegalStateException("more than " + MOST + " frames are in use");
    }
    int size = (int) Math.min(Math.min(2L * released.length, MOST), total);
    rows = Arrays.copyOf(rows, size << ROW_SHIFT);
    positions = Arrays.copyOf(positions, size);
    released = Arrays.copyOf(released, size);
  }

  private int get(int frame, int field) {
    return rows[(frame << ROW_SHIFT) + field];
  }

  private void set(int frame, int field, int value) {
    rows[(frame << ROW_SHIFT) + field] = value;
  }

  private boolean flag(int frame, int flag) {
    return (rows[frame << ROW_SHIFT] & flag) != 0;
  }

  private void raise(int frame, int flag) {
    rows[frame << ROW_SHIFT] |= flag;
  }

  private void clear(int frame, int flag) {
    rows[frame << ROW_SHIFT] &= ~flag;
  }

  /** Gives back the frames of a folio, and returns their number. */
  int release(int head) {
    if (!inUse(head) || onList(head)) {
      throw new IllegalStateException("frame " + head + " is free already, or still on a list");
    }
    stay(head);
    int pages = pages(head);
    for (int i = pages - 1; i >= 0; i--) {
      int frame = frameOf(head, i);
      set(frame, FLAGS, 0);
      released[releasedCount++] = frame;
    }
    dissolve(head);
    return pages;
  }

  /** The large folio that a frame is in; null for a single page. */
  @Nullable Folio folio(int frame) {
    return frame < folios.length ? folios[frame] : null;
  }

  /** {@code compound_head}. */
  public int head(int frame) {
    Folio folio = folio(frame);
    return folio == null ? frame : folio.head();
  }

  /** {@code folio_nr_pages}. */
  public int pages(int frame) {
    Folio folio = folio(frame);
    return folio == null ? 1 : folio.frames.length;
  }

  /** {@code folio_page}. */
  public int frameOf(int head, int index) {
    return index == 0 ? head : Objects.requireNonNull(folio(head)).frames[index];
  }

  /** The heads of frames. It is the same array if there has never been a large folio. */
  int[] heads(int[] frames) {
    return folios.length == 0 ? frames : Arrays.stream(frames).map(this::head).toArray();
  }

  /** Makes one folio of new frames. */
  void join(int[] frames) {
    if (folios.length < released.length) {
      folios = Arrays.copyOf(folios, released.length);
    }
    Folio folio = new Folio(frames.clone());
    for (int frame : frames) {
      folios[frame] = folio;
    }
  }

  /**
   * Makes single pages of a large folio that is not being written. They inherit its flags, and its
   * place on a list.
   */
  void split(int head) {
    for (int i = 1; i < pages(head); i++) {
      int tail = frameOf(head, i);
      set(tail, FLAGS, (get(head, FLAGS) & ~GONE) | (get(tail, FLAGS) & GONE));
      if (onList(head)) {
        link(tail, get(head, PLACE), position(head) + i);
      }
    }
    dissolve(head);
  }

  private void dissolve(int head) {
    Folio folio = folio(head);
    if (folio != null) {
      folio.dequeue();
      for (int frame : folio.frames) {
        folios[frame] = null;
      }
    }
  }

  /** The VMA that maps any page of a folio; {@link #NONE} if none does. */
  public int vmaOfFolio(int head) {
    int vma = vma(head);
    // The size is tested first, because the processor cannot predict whether a page is mapped.
    for (int i = 1; i < pages(head) && vma == NONE; i++) {
      vma = vma(frameOf(head, i));
    }
    return vma;
  }

  /** Whether one VMA maps all pages of a folio. */
  boolean whollyMapped(int head) {
    boolean all = vma(head) != NONE;
    for (int i = 1; all && i < pages(head); i++) {
      all = vma(frameOf(head, i)) == vma(head);
    }
    return all;
  }

  void folioUnmapped(int head) {
    for (int i = 0; i < pages(head); i++) {
      unmapped(frameOf(head, i));
    }
  }

  /** Whether a folio is large, and has pages that nobody owns any more. */
  public boolean partlyGone(int head) {
    Folio folio = folio(head);
    return folio != null && folio.gone > 0;
  }

  /** Whether a folio is free as soon as reclaim and its device have done with it. */
  public boolean allGone(int head) {
    Folio folio = folio(head);
    return folio == null ? gone(head) : folio.gone == folio.frames.length;
  }

  /** One past the highest frame that was ever in use. */
  public int bound() {
    return everUsed;
  }

  /** Whether a frame holds something. */
  public boolean inUse(int frame) {
    return flag(frame, IN_USE);
  }

  /** VMA that maps a frame, {@link #NONE} if none does. */
  public int vma(int frame) {
    return get(frame, VMA);
  }

  /** Page of that VMA. */
  public int page(int frame) {
    return get(frame, PAGE);
  }

  /** The same of several frames. */
  int[] pagesOfVma(int[] frames) {
    int[] pages = new int[frames.length];
    for (int i = 0; i < pages.length; i++) {
      pages[i] = page(frames[i]);
    }
    return pages;
  }

  /** Group that pays for a frame. */
  public int group(int frame) {
    return get(frame, FLAGS) >>> GROUP_SHIFT;
  }

  /** Another group pays from now on. */
  void group(int frame, int group) {
    set(frame, FLAGS, (get(frame, FLAGS) & ~GROUP_MASK) | group << GROUP_SHIFT);
  }

  /** Whether a frame holds a page of a file; then {@link #page} is that page. */
  public boolean file(int frame) {
    return flag(frame, FILE);
  }

  /** A frame holds a page of a file; that of a {@link FileSet} is {@link #NONE}. */
  void holdsFile(int frame, int file, int page) {
    raise(frame, FILE);
    mapped(frame, file, page);
  }

  /** Whether a frame holds compressed pages of zswap's pool. */
  public boolean inPool(int frame) {
    return flag(frame, POOL);
  }

  void giveToPool(int frame) {
    raise(frame, POOL);
  }

  void mapped(int frame, int vma, int page) {
    set(frame, VMA, vma);
    set(frame, PAGE, page);
  }

  void unmapped(int frame) {
    set(frame, VMA, NONE);
    set(frame, PAGE, NONE);
  }

  /** Sets PG_referenced and says whether it was set. */
  public boolean setReferenced(int frame) {
    boolean was = flag(frame, REFERENCED);
    raise(frame, REFERENCED);
    return was;
  }

  public boolean referenced(int frame) {
    return flag(frame, REFERENCED);
  }

  public void clearReferenced(int frame) {
    clear(frame, REFERENCED);
  }

  public boolean writeback(int frame) {
    return flag(frame, WRITEBACK);
  }

  void beginWriteback(int frame) {
    raise(frame, WRITEBACK);
    underWriteback++;
  }

  void endWriteback(int frame) {
    clear(frame, WRITEBACK);
    underWriteback--;
  }

  /** Folios that are being written. */
  public int underWriteback() {
    return underWriteback;
  }

  /** The pages of some cgroups that are being written. It looks at every frame. */
  long underWritebackIn(BitSet groups) {
    return IntStream.range(0, everUsed)
        .filter(frame -> flag(frame, IN_USE) && writeback(frame) && groups.get(group(frame)))
        .mapToLong(this::pages)
        .sum();
  }

  /** Whether reclaim has taken a frame off its list to look at it. */
  public boolean isolated(int frame) {
    return flag(frame, ISOLATED);
  }

  void isolate(int frame, int index) {
    raise(frame, ISOLATED);
    set(frame, PLACE, ~index);
  }

  void putBack(int frame) {
    clear(frame, ISOLATED);
  }

  /** Whether an isolated frame of a group goes back to its list with nothing else to be done. */
  boolean justGoesBack(int frame, int group) {
    return (get(frame, FLAGS) & (GROUP_MASK | GONE | LEAVING)) == group << GROUP_SHIFT;
  }

  /** Its last owner has let go of a frame that cannot be free yet. */
  void go(int frame) {
    Folio folio = folio(frame);
    if (folio != null && !gone(frame)) {
      folio.gone++;
    }
    raise(frame, GONE);
  }

  /** Whether the last owner of a frame has let go of it. */
  public boolean gone(int frame) {
    return flag(frame, GONE);
  }

  /** Whether a frame is one of those that a shrinking of all memory has chosen. */
  boolean leaves(int frame) {
    return flag(frame, LEAVING);
  }

  void leave(int frame) {
    raise(frame, LEAVING);
    leaving += pages(frame);
  }

  void stay(int frame) {
    if (leaves(frame)) {
      clear(frame, LEAVING);
      leaving -= pages(frame);
    }
  }

  /** Nobody is chosen to leave any more. */
  void allStay() {
    for (int frame = 0; leaving > 0; frame++) {
      stay(frame);
    }
  }

  /** Frames in use that have not been chosen to leave. */
  long staying() {
    return used() - leaving;
  }

  public boolean marked(int frame, Mark mark) {
    return flag(frame, mark.bit());
  }

  public void mark(int frame, Mark mark, boolean set) {
    if (set) {
      raise(frame, mark.bit());
    } else {
      clear(frame, mark.bit());
    }
  }

  /** Generation of a frame that is on a list, modulo their greatest number. */
  public int generation(int frame) {
    return (get(frame, FLAGS) & GENERATION_MASK) >> GENERATION_SHIFT;
  }

  public void generation(int frame, int generation) {
    set(frame, FLAGS, (get(frame, FLAGS) & ~GENERATION_MASK) | generation << GENERATION_SHIFT);
  }

  /** Place of an isolated frame in its batch. */
  int batchIndex(int frame) {
    return ~get(frame, PLACE);
  }

  /** Registers a list; returns the number by which its frames know it. */
  int add(FrameList list) {
    if (++listCount == lists.length) {
      lists = Arrays.copyOf(lists, 2 * listCount);
    }
    lists[listCount] = list;
    return listCount;
  }

  /** Whether a frame is on an LRU list. */
  public boolean onList(int frame) {
    return get(frame, PLACE) > NO_LIST
        && (hidingLists == 0 || !floats(frame) || !list(frame).isHiding());
  }

  public boolean floats(int frame) {
    return flag(frame, FLOATS);
  }

  void floats(int frame, boolean floats) {
    if (floats) {
      raise(frame, FLOATS);
    } else {
      clear(frame, FLOATS);
    }
  }

  public FrameList list(int frame) {
    return lists[get(frame, PLACE)];
  }

  void noList(int frame) {
    set(frame, PLACE, NO_LIST);
  }

  void link(int frame, int list, int position) {
    set(frame, PLACE, list);
    positions[frame] = position;
  }

  int position(int frame) {
    return positions[frame];
  }

  void position(int frame, int position) {
    positions[frame] = position;
  }
}
