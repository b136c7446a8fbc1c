package io.faultline.actors.memory;

import io.faultline.config.GroupLimits;
import io.faultline.config.MemoryProtection;
import org.jspecify.annotations.Nullable;

/**
 * A memory control group: its limit, what it uses, its LRU lists and what their reclaim has cost
 * ({@code struct lruvec}).
 */
public final class Group {

  /** Limit of the root group. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private final String name;
  private final int index;
  private final @Nullable Group root;
  private long limit;
  private final NodeLists.Share share;
  private final ListPair anon;
  private final ListPair file;
  private final Generations generations;
  private final Generations fileGenerations;
  private MemoryHigh high = new MemoryHigh(UNLIMITED);
  private long swapMax = UNLIMITED;
  private long swapUsed;
  private long swapReserved;
  private long usage;
  private long compressed;
  private int age;
  private long freeSlots = UNLIMITED;
  private @Nullable FileSet files;
  private MemoryProtection protection = MemoryProtection.NONE;

  /**
   * An empty group.
   *
   * @param limit {@code memory.max} in pages
   * @param root null for the root cgroup itself
   */
  Group(String name, int index, @Nullable Group root, long limit, Frames frames, NodeLists node) {
    this.index = index;
    this.root = root;
    this.name = name;
    this.limit = limit;
    share = node.shareOf(this);
    anon = new ListPair(frames, share);
    file = new ListPair(frames, share);
    generations = new Generations(frames, share);
    fileGenerations = new Generations(frames, share);
  }

  /** The group's name; empty for the root group. */
  public String name() {
    return name;
  }

  /** The position of this cgroup in {@link MemoryState#groups}. */
  int index() {
    return index;
  }

  boolean isRoot() {
    return root == null;
  }

  /** {@code memory.max} in pages. */
  public long limit() {
    return limit;
  }

  MemoryProtection protection() {
    return protection;
  }

  /** Sets {@code memory.min} and {@code memory.low}. */
  public void protect(MemoryProtection kept) {
    protection = kept;
    share.changed();
  }

  boolean isProtected() {
    return protection.minPages() > 0 || protection.lowPages() > 0;
  }

  void liftLimit() {
    limit = UNLIMITED;
  }

  /** {@code memory.current} in pages. */
  public long usage() {
    return usage + compressed;
  }

  /** What of it its pages in zswap come to, in pages. */
  public long compressed() {
    return compressed;
  }

  void compressed(long pages) {
    compressed = pages;
  }

  /** Pages on the inactive anonymous list, or in the older generations. */
  public int inactivePages() {
    return anon.inactive().size() + generations.size() - generations.active();
  }

  /** Pages on the active anonymous list, or in the two youngest generations. */
  public int activePages() {
    return anon.active().size() + generations.active();
  }

  /** Pages on the inactive file list. */
  public int inactiveFilePages() {
    return file.inactive().size() + fileGenerations.size() - fileGenerations.active();
  }

  /** Pages on the active file list. */
  public int activeFilePages() {
    return file.active().size() + fileGenerations.active();
  }

  /** The lists of anonymous pages. */
  ListPair anon() {
    return anon;
  }

  /** The lists of file pages. */
  ListPair file() {
    return file;
  }

  /** Pages on any list. */
  int listed() {
    return anon.size() + filePages() + generations.size();
  }

  int filePages() {
    return file.size() + fileGenerations.size();
  }

  /** The file pages that its tasks read; null if they read none. */
  public @Nullable FileSet files() {
    return files;
  }

  /** Has its tasks read file pages. */
  public void reads(FileSet set) {
    files = set;
  }

  /** Those of its anonymous pages. */
  Generations generations() {
    return generations;
  }

  Generations generations(boolean ofFiles) {
    return ofFiles ? fileGenerations : generations;
  }

  Generations fileGenerations() {
    return fileGenerations;
  }

  /** Sets {@code memory.high} and {@code memory.swap.max}. */
  public void limits(GroupLimits limits) {
    high = new MemoryHigh(limits.highPages());
    swapMax = limits.swapMaxPages();
  }

  /** Its {@code memory.high}. */
  public MemoryHigh high() {
    return high;
  }

  /** Slots that it may still take. */
  long swapLeft() {
    return Math.max(0, swapMax - swapUsed - swapReserved);
  }

  /**
   * {@code mem_cgroup_get_nr_swap_pages}: the slots that both its limit and the swap areas allow.
   */
  long slotsLeft() {
    return Math.min(swapLeft(), root == null ? freeSlots : root.freeSlots);
  }

  /** Tells the root cgroup how many slots the swap areas have left. */
  void freeSlots(long slots) {
    freeSlots = slots;
  }

  long swapMax() {
    return swapMax;
  }

  void swapUsed(long slots) {
    swapUsed = slots;
  }

  /** Batches of reclaim may take so many slots more, of which the swap cache has not told yet. */
  void reserveSwap(int slots) {
    swapReserved += slots;
  }

  /** Whether so many more pages stay within the limit. */
  boolean hasRoomFor(int pages) {
    return usage + compressed + pages <= limit;
  }

  boolean full() {
    return usage + compressed >= limit;
  }

  void charge() {
    usage++;
  }

  void uncharge() {
    usage--;
  }

  /** {@code nonresident_age}: evictions and activations so far, modulo 2^29. */
  int age() {
    return age;
  }

  void growOlder(int pages) {
    age = age + pages & Workingset.AGE;
    if (root != null) {
      root.growOlder(pages);
    }
  }

  /**
   * Counts a page as evicted before the machine started: for recorded layouts.
   *
   * @return the age at which it was
   */
  public int layOut() {
    int evictionAge = age;
    growOlder(1);
    generations.walkedBefore();
    return evictionAge;
  }

  /**
   * Has its generations go on where those of a group left off whose pages were all pushed out.
   *
   * @param even whether the youngest has an even number; if need be one more has come and gone
   */
  public void resumeGenerations(Group pushedOut, boolean even) {
    generations.resume(pushedOut.generations, even);
    fileGenerations.resume(pushedOut.fileGenerations, even);
  }
}
