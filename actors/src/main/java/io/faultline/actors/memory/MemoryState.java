package io.faultline.actors.memory;

import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.swap.FolioCounters;
import io.faultline.actors.swap.FolioStat;
import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.Tracepoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** What memory owns. */
public final class MemoryState {

  private final Frames frames;
  private final Watermarks watermarks;
  private final LruKind lru;
  private final Vmstat vmstat = new Vmstat();
  private final StepCount steps = new StepCount();
  private final Tracepoints trace = new Tracepoints();
  private final FailedWrites failedWrites = new FailedWrites();
  private long zramAtStart;
  private long zswapAtStart;
  private final UnwritablePages unwritable = new UnwritablePages();
  private final FolioCounters folios = new FolioCounters();
  private final DirtyFiles dirtyFiles;
  private final NodeLists node = new NodeLists();
  private final IsolatedPages isolated = new IsolatedPages(node);
  private final List<Group> groups = new ArrayList<>();

  private final List<ReclaimWriter> reclaimWriters = new ArrayList<>();
  private final List<Integer> kswapdThreads = new ArrayList<>(List.of(KernelThreads.KSWAPD));

  /** The same without a list's checks: it is asked for every page. */
  private Group[] byIndex = new Group[1];

  private @Nullable ReclaimJobs reclaims;
  private @Nullable MemoryWaits waits;
  private @Nullable BatchStops batchStops;
  private long metadataPages;
  private boolean endsPushOutEarly;
  private boolean logs = true;
  private LruLocks locks = LruLocks.none();

  private MemoryState(Frames frames, Watermarks watermarks, LruKind lru) {
    this.frames = frames;
    this.dirtyFiles = new DirtyFiles(frames);
    this.watermarks = watermarks;
    this.lru = lru;
  }

  public StepCount steps() {
    return steps;
  }

  /**
   * Ends the push-out with the first call that allocates no slot, as {@code push_out} in
   * tools/record/swapload.c does. That can leave pages in the swap cache.
   */
  public void endPushOutEarly() {
    endsPushOutEarly = true;
  }

  /** Keeps the reclaim of the setup phase out of the log. To be called before the run. */
  public void logNothing() {
    logs = false;
  }

  boolean logs() {
    return logs;
  }

  boolean endsPushOutEarly() {
    return endsPushOutEarly;
  }

  void reclaims(ReclaimJobs jobs) {
    reclaims = jobs;
  }

  void waits(MemoryWaits ofMemory) {
    waits = ofMemory;
  }

  /**
   * A clause for each charge and reclaim that waits.
   *
   * @param names gives the name of a thread
   */
  public List<String> whoWaits(IntFunction<String> names) {
    return waits == null ? List.of() : waits.whoWaits(names);
  }

  public Tracepoints trace() {
    return trace;
  }

  /** The task or kswapd that does a reclaim; {@code MemoryMessage.NO_TASK} for any other thread. */
  public int reclaimingThread(int job) {
    return Objects.requireNonNull(reclaims).threadOf(job);
  }

  /** The folios in the batch of a reclaim that have no outcome yet. */
  public int pendingFolios(int job) {
    return Long.bitCount(Objects.requireNonNull(reclaims).get(job).batch.pending());
  }

  /** Lets reclaims stop within their batches. */
  public void batchStops(BatchStops stops) {
    batchStops = stops;
  }

  @Nullable BatchStops batchStops() {
    return batchStops;
  }

  /** All page frames. */
  public Frames frames() {
    return frames;
  }

  /** The root group, without limit, then the others in the order of their creation. */
  public List<Group> groups() {
    return groups;
  }

  /** The writers to {@code memory.reclaim}, by their indexes. */
  public List<ReclaimWriter> reclaimWriters() {
    return reclaimWriters;
  }

  /**
   * Adds a writer to a cgroup's {@code memory.reclaim}.
   *
   * @param thread its number for the CPUs
   */
  public void addReclaimWriter(int thread, int group) {
    reclaimWriters.add(new ReclaimWriter(thread, groups.get(group)));
  }

  /** The threads of kswapd, as the CPUs number them. */
  public List<Integer> kswapdThreads() {
    return kswapdThreads;
  }

  /** Gives kswapd a further thread, before the machine starts. */
  public void addKswapdThread(int thread) {
    kswapdThreads.add(thread);
  }

  public LruLocks locks() {
    return locks;
  }

  /** Gives the lists their locks, before the machine starts. */
  public void locks(LruLocks ofKernel) {
    locks = ofKernel;
  }

  public DirtyFiles dirtyFiles() {
    return dirtyFiles;
  }

  public IsolatedPages isolated() {
    return isolated;
  }

  /** The pages of metadata that mounted file systems keep in the page cache. They use no frames. */
  public long metadataPages() {
    return metadataPages;
  }

  public void metadataPages(long pages) {
    metadataPages = pages;
  }

  public NodeLists node() {
    return node;
  }

  /** The LRU policy that has made the lists of its cgroups. */
  public LruKind lru() {
    return lru;
  }

  /** Free-page levels of the machine. */
  public Watermarks watermarks() {
    return watermarks;
  }

  /** Events counted here. */
  public Vmstat vmstat() {
    return vmstat;
  }

  /** The events of large folios that were counted here. */
  FolioCounters folioEvents() {
    return folios;
  }

  /** The same with the present levels. */
  public FolioCounters folioCounters() {
    FolioCounters all = new FolioCounters().add(folios);
    for (int frame = 0; frame < frames.bound(); frame++) {
      Folio folio = frames.folio(frame);
      if (folio != null && folio.head() == frame) {
        all.count(FolioStat.NR_ANON, folio.frames.length);
        if (folio.isQueued()) {
          all.count(FolioStat.NR_ANON_PARTIALLY_MAPPED, folio.frames.length);
        }
      }
    }
    return all;
  }

  /** Frees a folio that is on no list, and returns its pages. */
  int free(int head) {
    unwritable.freed(head);
    Group payer = group(head);
    int pages = frames.release(head);
    payer.uncharge(pages);
    return pages;
  }

  /** Free memory with a root group alone. */
  public static MemoryState free(long frames, Watermarks watermarks, LruKind lru) {
    MemoryState state = new MemoryState(new Frames(frames), watermarks, lru);
    state.addGroup("", Group.UNLIMITED);
    return state;
  }

  /**
   * Adds a group.
   *
   * @param limit {@code memory.max} in pages
   * @return its index
   */
  public int addGroup(String name, long limit) {
    int index = groups.size();
    if (index == byIndex.length) {
      byIndex = Arrays.copyOf(byIndex, 2 * index);
    }
    byIndex[index] =
        new Group(name, index, index == 0 ? null : byIndex[0], limit, frames, node, lru);
    groups.add(byIndex[index]);
    return index;
  }

  /**
   * Takes a frame for a page that has been written to swap and is still in memory, unmapped: the
   * next that reclaim comes to.
   *
   * @return the frame
   */
  public int layOutCached(int group) {
    Group payer = groups.get(group);
    payer.charge();
    int frame = frames.allocate(group);
    payer.lruvec().layOut(frame);
    return frame;
  }

  /** The same for a page of a tmpfs object. */
  public int layOutMapped(int group, int vma, int page) {
    int frame = layOutCached(group);
    frames.mapped(frame, vma, page);
    return frame;
  }

  /**
   * Sets the sizes of the compressed pools before the machine starts, and what a group is charged
   * for zswap.
   */
  public void layOutPools(long zram, long zswap, int group, long charged) {
    zramAtStart = zram;
    zswapAtStart = zswap;
    groups.get(group).compressed(charged);
  }

  long zramAtStart() {
    return zramAtStart;
  }

  long zswapAtStart() {
    return zswapAtStart;
  }

  /** The group that pays for a frame. */
  Group group(int frame) {
    return byIndex[frames.group(frame)];
  }

  public UnwritablePages unwritable() {
    return unwritable;
  }

  FailedWrites failedWrites() {
    return failedWrites;
  }
}
