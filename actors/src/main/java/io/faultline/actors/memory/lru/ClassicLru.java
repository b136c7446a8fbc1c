package io.faultline.actors.memory.lru;

import static io.faultline.actors.memory.FolioList.first;
import static io.faultline.actors.memory.FolioList.rest;
import static io.faultline.actors.memory.lru.ClassicLruvec.anon;
import static io.faultline.actors.memory.lru.ClassicLruvec.file;

import io.faultline.actors.memory.FolioList;
import io.faultline.actors.memory.FrameBits;
import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Frames.Mark;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.IsolatedPages;
import io.faultline.actors.memory.LruPolicy;
import io.faultline.actors.memory.LruPolicy.Next;
import io.faultline.actors.memory.Memory;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.NodeLists;
import io.faultline.actors.memory.ReclaimJob;
import io.faultline.actors.memory.ReclaimJob.Obstacle;
import io.faultline.actors.memory.ReclaimJob.Outcome;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.MemoryReclaimSpec;
import io.faultline.protocol.MemoryMessage;
import java.util.List;

/**
 * An active and an inactive list of anonymous and of file pages, batches of 32 from their tails,
 * young pages once more around: {@code shrink_lruvec} in {@code mm/vmscan.c}, with the rules of
 * before and after v5.9.
 */
final class ClassicLru implements LruPolicy {

  private static final int LISTS = 4;
  private static final int ACTIVE_ANON = 1;
  private static final int FIRST_FILE = 2;

  private final Frames frames;
  private final List<Group> groups;
  private final Vmstat vmstat;
  private final long highWatermark;
  private final int vmSwappiness;
  private final boolean newPagesStartActive;
  private final boolean marksOnlyRefaults;
  private final boolean refaultsAtRoot;
  private final boolean refaultsCost;
  private final boolean costAtRoot;
  private final boolean writesCost;
  private final boolean limitsBalance;
  private final boolean tracksRefaults;
  private final boolean faultActivates;
  private final boolean sharesFollowCost;
  private final boolean activatesAtOnce;
  private final boolean rotationsCost;
  private final boolean anonOnlyTakesFiles;
  private final boolean protectsInProportion;
  private final boolean balancesNode;
  private final int ioCost;
  private final boolean anySwapLimit;
  private final NodeLists node;
  private final IsolatedPages isolated;
  private final boolean isolationThrottles;
  private final boolean refillsEmptyList;
  private final ClassicCandidates candidates;
  private final LruvecStats stats;
  private final Workingset workingset;
  private final GroupCursor cursor;

  /** {@code PG_active} of the pages that are held back. */
  private final FrameBits heldActive = new FrameBits();

  ClassicLru(MemoryState state, Kernel kernel, int swappiness, boolean refillsEmptyList) {
    this.refillsEmptyList = refillsEmptyList;
    this.frames = state.frames();
    this.groups = state.groups();
    this.vmstat = state.vmstat();
    this.highWatermark = state.watermarks().high();
    this.vmSwappiness = swappiness;
    this.cursor = new GroupCursor(groups.size(), kernel);
    this.anySwapLimit = groups.stream().anyMatch(group -> group.swapMax() != Group.UNLIMITED);
    this.node = state.node();
    this.isolated = state.isolated();
    this.isolationThrottles = KernelRule.ISOLATED_PAGES_THROTTLE.in(kernel);
    this.marksOnlyRefaults = KernelRule.ONLY_REFAULTS_ARE_WORKINGSET.in(kernel);
    this.refaultsAtRoot = KernelRule.REFAULTS_AT_RECLAIM_ROOT.in(kernel);
    this.refaultsCost = KernelRule.REFAULTS_COST.in(kernel);
    this.costAtRoot = KernelRule.COST_AT_RECLAIM_ROOT.in(kernel);
    this.writesCost = KernelRule.WRITES_COST.in(kernel);
    this.limitsBalance = KernelRule.SCAN_BALANCE_IS_LIMITED.in(kernel);
    this.candidates = new ClassicCandidates(state, this::isAlwaysVisited);
    this.stats =
        new LruvecStats(state, KernelRule.RECLAIM_STATISTICS_LAG.in(kernel), candidates::changed);
    this.workingset = new Workingset(groups, stats, KernelRule.RECLAIM_COST_LAGS.in(kernel));
    this.balancesNode = KernelRule.BALANCE_IS_OF_THE_NODE.in(kernel);
    this.protectsInProportion = KernelRule.LISTS_PROTECT_IN_PROPORTION.in(kernel);
    this.rotationsCost = KernelRule.ROTATIONS_COST.in(kernel);
    this.anonOnlyTakesFiles = KernelRule.ANON_ONLY_TAKES_FILES.in(kernel);
    this.ioCost = rotationsCost ? Memory.SWAP_CLUSTER_MAX : 1;
    this.newPagesStartActive = KernelRule.ANON_PAGES_START_ACTIVE.in(kernel);
    this.tracksRefaults = KernelRule.ANON_REFAULTS_ARE_TRACKED.in(kernel);
    this.faultActivates = KernelRule.FAULT_ACTIVATES.in(kernel);
    this.sharesFollowCost = KernelRule.SCAN_SHARES_FOLLOW_COST.in(kernel);
    this.activatesAtOnce = KernelRule.REFERENCED_ANON_ACTIVATES_AT_ONCE.in(kernel);
  }

  @Override
  public boolean charged(Group group, int frame, int evictionAge, boolean inFault) {
    anon(group).noteScanned(frames.pages(frame));
    if (startsActive(group, frame, evictionAge)) {
      anon(group).active().addHead(frame);
      anon(group).noteRotated(frames.pages(frame));
    } else {
      anon(group).inactive().addHead(frame);
    }
    // Before Linux 5.12, every page from swap got the mark (__read_swap_cache_async).
    return evictionAge >= 0
        && (!tracksRefaults || !marksOnlyRefaults || frames.marked(frame, Mark.WORKINGSET));
  }

  private boolean startsActive(Group group, int frame, int evictionAge) {
    return switch (evictionAge) {
      case MemoryMessage.NEVER_EVICTED -> newPagesStartActive;
      case MemoryMessage.NEW_IN_OBJECT -> false;
      default -> tracksRefaults && refaultActivates(group, frame, evictionAge);
    };
  }

  /** {@code workingset_refault}. Only a page that had been active before counts as a cost. */
  private boolean refaultActivates(Group group, int frame, int shadow) {
    boolean file = frames.file(frame);
    int pages = frames.pages(frame);
    vmstat.count(
        file ? VmstatItem.WORKINGSET_REFAULT_FILE : VmstatItem.WORKINGSET_REFAULT_ANON, pages);
    if (!workingset.isRecent(group, file, shadow)) {
      return false;
    }
    vmstat.count(
        file ? VmstatItem.WORKINGSET_ACTIVATE_FILE : VmstatItem.WORKINGSET_ACTIVATE_ANON, pages);
    lists(group, frame).noteActivation();
    group.growOlder(pages);
    if ((shadow & Workingset.WAS_ACTIVE) != 0) {
      frames.mark(frame, Mark.WORKINGSET, true);
      workingset.noteCost(group, file, refaultsCost ? pages * ioCost : 0);
    }
    return true;
  }

  @Override
  public boolean fileRead(Group group, int frame, int evictionAge, boolean inFault) {
    file(group).noteScanned(1);
    if (evictionAge != MemoryMessage.NEVER_EVICTED && refaultActivates(group, frame, evictionAge)) {
      file(group).noteRotated(1);
      file(group).active().addHead(frame);
    } else {
      file(group).inactive().addHead(frame);
    }
    return frames.marked(frame, Mark.WORKINGSET);
  }

  private ListPair lists(Group group, int frame) {
    return frames.file(frame) ? file(group) : anon(group);
  }

  @Override
  public void mapped(Group group, int frame, boolean activate, boolean object) {
    if (activate || (faultActivates && !object)) {
      activate(group, frame);
    }
  }

  @Override
  public void accessed(Group group, int frame) {
    if (frames.setReferenced(frame) && activate(group, frame)) {
      frames.clearReferenced(frame);
      group.growOlder(frames.file(frame) ? 1 : 0);
    }
  }

  /** A page that its refault has activated is not marked as well. */
  @Override
  public void accessedAfterMiss(Group group, int frame) {
    if (frames.list(frame) != file(group).active()) {
      accessed(group, frame);
    }
  }

  @Override
  public boolean isActive(Group group, int frame) {
    return frames.list(frame) == lists(group, frame).active();
  }

  @Override
  public boolean deactivate(Group group, int frame, boolean inSwapCache) {
    ListPair pair = lists(group, frame);
    boolean active = isActive(group, frame);
    if (active) {
      pair.active().remove(frame);
      pair.inactive().addHead(frame);
    }
    return active;
  }

  private boolean activate(Group group, int frame) {
    ListPair pair = lists(group, frame);
    boolean inactive = frames.onList(frame) && frames.list(frame) == pair.inactive();
    if (inactive) {
      pair.inactive().remove(frame);
      pair.active().addHead(frame);
      pair.noteScanned(frames.pages(frame));
      pair.noteRotated(frames.pages(frame));
      vmstat.count(VmstatItem.PGACTIVATE, frames.pages(frame));
    }
    return inactive;
  }

  @Override
  public void accessedInSeveral(int frame) {
    frames.setReferenced(frame);
  }

  @Override
  public void removed(Group group, int frame) {
    frames.list(frame).remove(frame);
  }

  @Override
  public void paid(Group before, Group payer, int frame) {
    boolean active = frames.list(frame) == anon(before).active();
    frames.list(frame).remove(frame);
    (active ? anon(payer).active() : anon(payer).inactive()).addHead(frame);
  }

  @Override
  public void written(Group group, int frame) {
    frames.list(frame).remove(frame);
    lists(group, frame).inactive().addTail(frame);
  }

  @Override
  public void heldBack(Group group, int frame) {
    heldActive.set(frame, frames.list(frame) == anon(group).active());
    removed(group, frame);
  }

  /** {@code lru_add} puts a page at the head, even if its write has ended in the meantime. */
  @Override
  public void broughtBack(Group group, int frame) {
    (heldActive.get(frame) ? anon(group).active() : anon(group).inactive()).addHead(frame);
  }

  @Override
  public int evictionAge(ReclaimJob job) {
    if (job.isGlobal() && refaultsAtRoot) {
      return job.target().age() | Workingset.OF_ROOT;
    }
    return workingset.evictionAge(
        job.group(), refaultsAtRoot && job.isOfSubtree() ? job.target() : job.group());
  }

  @Override
  public int droppedBehind(Group group) {
    group.growOlder(1);
    return workingset.evictionAge(group, group);
  }

  @Override
  public int tier(int frame) {
    return frames.marked(frame, Mark.WORKINGSET) ? 1 : 0;
  }

  @Override
  public void flushStats(Group group) {
    stats.flush(group);
  }

  @Override
  public void beginPass(ReclaimJob job) {
    if (job.takesAll() && job.round().priority == ReclaimJob.DEF_PRIORITY) {
      // The setup phase reads memory.stat before each round, to see what is left.
      stats.flush(job.target());
    } else if (job.target().isRoot()) {
      stats.beforeNodePass(job.round().priority);
    }
    ScanControl control = prepare(job, job.target());
    ClassicScan.of(job).control = control;
    job.pass.trimsCache = control.trimsCache();
    cursor.beginPass(job);
  }

  /** {@code prepare_scan_control}. */
  private ScanControl prepare(ReclaimJob job, Group target) {
    workingset.updateCost(target);
    ListTotals lists = stats.of(target);
    boolean anon =
        job.forcesDeactivation()
            || lists.inactiveIsLow(false)
            || lists.anonActivations() != anon(target).activationsSeen();
    boolean file =
        job.forcesDeactivation()
            || lists.inactiveIsLow(true)
            || lists.fileActivations() != file(target).activationsSeen();
    return new ScanControl(
        lists.inactiveIsLow(false),
        anon,
        file,
        !file && job.mayTrimCache() && lists.inactiveFile() >> job.round().priority > 0,
        job.isGlobal() && fileIsTiny(job.round().priority, anon),
        anon(target).cost(),
        file(target).cost());
  }

  /** This test reads the counters of the node, which are always up to date. */
  private boolean fileIsTiny(int priority, boolean deactivatesAnon) {
    long file = node.file();
    long inactiveAnon = node.inactiveAnon();
    return file + frames.free() <= highWatermark
        && (balancesNode
            ? !deactivatesAnon && inactiveAnon >> priority > 0
            : file == 0 || inactiveAnon >> priority > 0);
  }

  @Override
  public boolean endScan(ReclaimJob job) {
    return cursor.endScan(job);
  }

  @Override
  public int passOver(ReclaimJob job, int from, int to) {
    ClassicScan scan = ClassicScan.of(job);

    // Each type gets the largest weight that any cgroup can have.
    boolean shared = sharesFollowCost && costAtRoot && balancesNode;
    boolean allSwap =
        !anySwapLimit && !job.hasMet(Obstacle.FULL_SWAP) && groups.get(0).slotsLeft() > 0;
    ScanBalance anon = shared ? balanceWithSwap(job) : ScanBalance.BY_SIZE;
    ScanBalance file = allSwap ? anon : ScanBalance.FILE_ONLY;
    long leastFile = leastScanned(file.fileWeight(), file.denominator(), job.round().priority);
    boolean skipsActiveFile =
        balancesNode
            && !scan.control.deactivatesFile()
            && !scan.control.deactivatesAnon()
            && job.retries.skippedDeactivate;
    int next =
        candidates.first(
            from,
            to,
            leastScanned(
                groups.get(0).swapMax() > 0 ? anon.anonWeight() : 0,
                anon.denominator(),
                job.round().priority),
            agesFirst(job) ? 1 : ClassicCandidates.NEVER,
            leastFile,
            skipsActiveFile ? ClassicCandidates.NEVER : leastFile);
    cursor.goOnAt(job, next);
    return next;
  }

  /** The shortest list of which a page is scanned. */
  private static long leastScanned(long weight, long denominator, int priority) {
    return weight == 0
        ? ClassicCandidates.NEVER
        : ((denominator + weight - 1) / weight) << priority;
  }

  private boolean isAlwaysVisited(Group group) {
    return group.isProtected()
        || (groups.get(0).swapMax() > 0 && anon(group).active().size() > 0 && anonNeedsAging(group))
        || (!sharesFollowCost && (anon(group).decays() || file(group).decays()));
  }

  /** {@code snapshot_refaults}. */
  @Override
  public void finished(Group target) {
    ListTotals lists = stats.of(target);
    anon(target).activationsSeen(lists.anonActivations());
    file(target).activationsSeen(lists.fileActivations());
  }

  @Override
  public void begin(ReclaimJob job) {
    ClassicScan scan = ClassicScan.of(job);
    Group group = job.group();
    if (sharesFollowCost && !costAtRoot) {
      workingset.updateCost(group);
    }
    ScanBalance balance = balance(job);
    for (int i = 0; i < LISTS; i++) {
      boolean file = i >= FIRST_FILE;
      long listed = list(group, i).size();
      long size = protectsInProportion ? job.unprotected(listed) : listed;
      scan.targets[i] =
          file
              ? balance.fileScan(size, job.round().priority)
              : balance.anonScan(size, job.round().priority);
      scan.left[i] = scan.targets[i];
    }
    if (scan.targets[ACTIVE_ANON] > 0
        && group.inactivePages() + group.filePages() == 0
        && !rebalances(job)) {
      job.meet(Obstacle.STALE_STATISTICS);
    }
    scan.turn = LISTS;
    scan.agesFirst = agesFirst(job);
    scan.rebalanced = false;
    scan.adjusted =
        job.isGlobal() && !job.kswapd() && job.round().priority == ReclaimJob.DEF_PRIORITY;
  }

  private boolean agesFirst(ReclaimJob job) {
    return job.kswapd()
        && balancesNode
        && ClassicScan.of(job).control.anonIsLow()
        && groups.get(0).swapMax() > 0;
  }

  /** The weights of {@code get_scan_count}. */
  private ScanBalance balance(ReclaimJob job) {
    if (job.maySwap(1)) {
      return balanceWithSwap(job);
    }
    return job.swappiness(vmSwappiness) == MemoryReclaimSpec.ANON_ONLY && !anonOnlyTakesFiles
        ? ScanBalance.NEITHER
        : ScanBalance.FILE_ONLY;
  }

  private ScanBalance balanceWithSwap(ReclaimJob job) {
    Group group = job.group();
    ListPair anon = anon(group);
    ListPair file = file(group);
    ScanControl control = ClassicScan.of(job).control;
    int swappiness = job.swappiness(vmSwappiness);
    if (swappiness == MemoryReclaimSpec.ANON_ONLY) {
      return ScanBalance.ANON_ONLY;
    } else if (!job.isGlobal() && swappiness == 0) {
      return ScanBalance.FILE_ONLY;
    } else if (job.round().priority == 0 && swappiness > 0) {
      return ScanBalance.BY_SIZE;
    } else if (control.fileIsTiny()) {
      return ScanBalance.ANON_ONLY;
    } else if (control.trimsCache()
        && (balancesNode || file.inactive().size() >> job.round().priority > 0)) {
      return ScanBalance.FILE_ONLY;
    }
    return sharesFollowCost
        ? ScanBalance.of(
            swappiness,
            costAtRoot ? control.anonCost() : anon.cost(),
            costAtRoot ? control.fileCost() : file.cost(),
            limitsBalance)
        : ScanBalance.byRotation(
            swappiness,
            anon.recentlyScanned(),
            anon.recentlyRotated(),
            file.recentlyScanned(),
            file.recentlyRotated());
  }

  /** The lists in the order of {@code enum lru_list}. */
  private static FrameList list(Group group, int index) {
    ListPair pair = index >= FIRST_FILE ? file(group) : anon(group);
    return (index & 1) == 0 ? pair.inactive() : pair.active();
  }

  /**
   * {@code shrink_lruvec}, from one batch to the next: in a round each list has its turn, and only
   * between rounds it is asked whether that was enough. At last the active list is shortened if it
   * has grown too long.
   */
  @Override
  public Next next(ReclaimJob job) {
    ClassicScan scan = ClassicScan.of(job);
    if (scan.agesFirst) { // kswapd_age_node
      scan.agesFirst = false;
      if (take(job, ACTIVE_ANON, Memory.SWAP_CLUSTER_MAX)) {
        return Next.BATCH;
      }
    }
    while (scan.turn < LISTS || goesOn(job)) {
      job.steps.add(1);
      int index = scan.turn % LISTS;
      scan.turn = index + 1;
      int pages = (int) Math.min(Memory.SWAP_CLUSTER_MAX, scan.left[index]);
      if (pages == 0) {
        continue;
      }
      boolean tooMany =
          (index & 1) == 0
              && job.isDirect()
              && isolated.areTooMany(index >= FIRST_FILE, job.isNofs());
      scan.throttled = tooMany && !scan.throttled;
      if (scan.throttled) {
        scan.turn = index;
        return Next.THROTTLE;
      }
      scan.left[index] -= pages;
      if (!tooMany && isolate(job, index, pages)) {
        return Next.BATCH;
      }
    }
    if (!scan.rebalanced) {
      scan.rebalanced = true;
      if (groups.get(0).swapMax() > 0
          && rebalances(job)
          && take(job, ACTIVE_ANON, Memory.SWAP_CLUSTER_MAX)) {
        return Next.BATCH;
      }
    }
    return Next.OVER;
  }

  /** The test at the end of {@code shrink_lruvec}. */
  private boolean rebalances(ReclaimJob job) {
    long[] targets = ClassicScan.of(job).targets;
    return anonNeedsAging(job.group())
        || (refillsEmptyList
            && targets[ACTIVE_ANON] > 0
            && targets[FIRST_FILE] + targets[FIRST_FILE + 1] == 0
            && anon(job.group()).inactive().size() == 0);
  }

  private boolean anonNeedsAging(Group group) {
    return (group.isRoot() ? stats.ofUngrouped() : stats.of(group)).inactiveIsLow(false);
  }

  /** Whether there is another round. What is left of active anonymous pages does not count. */
  private boolean goesOn(ReclaimJob job) {
    ClassicScan scan = ClassicScan.of(job);
    if (scan.left[0] + scan.left[2] + scan.left[3] == 0) {
      return false;
    }
    boolean byScan = job.isDirect() || job.kswapd();
    if (byScan ? job.scan.reclaimed() < job.goal : !job.satisfied()) {
      return true;
    }
    return (scan.adjusted && scan.left[0] + scan.left[1] > 0 && scan.left[2] + scan.left[3] > 0)
        || adjust(job);
  }

  /**
   * Enough has been reclaimed: the kind that has less left is done with, the other one is scanned
   * as far as it takes to keep the proportion between them.
   *
   * @return whether anything is left to scan
   */
  private static boolean adjust(ReclaimJob job) {
    ClassicScan scan = ClassicScan.of(job);
    long anonLeft = scan.left[0] + scan.left[1];
    long fileLeft = scan.left[2] + scan.left[3];
    if (scan.adjusted || anonLeft == 0 || fileLeft == 0) {
      return false;
    }
    int smaller = fileLeft > anonLeft ? 0 : FIRST_FILE;
    int larger = FIRST_FILE - smaller;
    long target = scan.targets[smaller] + scan.targets[smaller + 1] + 1;
    long percent = Math.min(anonLeft, fileLeft) * 100 / target;
    for (int i = 0; i < 2; i++) {
      long scanned = scan.targets[larger + i] - scan.left[larger + i];
      long wanted = scan.targets[larger + i] * (100 - percent) / 100;
      scan.left[larger + i] = Math.max(0, wanted - scanned);
      scan.left[smaller + i] = 0;
    }
    scan.adjusted = true;
    return scan.left[larger] + scan.left[larger + 1] > 0;
  }

  private boolean isolate(ReclaimJob job, int index, int n) {
    ClassicScan scan = ClassicScan.of(job);

    boolean active = (index & 1) == 1;
    if (active && !job.wantsMore()) {
      scan.left[index] = 0;
      return false;
    } else if (active && !mayDeactivate(job, index)) {
      job.retries.skippedDeactivate = true;
      return false;
    }
    boolean taken = take(job, index, n);
    if (!taken && job.takesAll()) {
      scan.left[index] = 0;
    }
    return taken;
  }

  /**
   * Whether active pages may become inactive: where there are too few of those, and since v5.9 also
   * where pages came back so soon that they were activated, since a new working set takes the place
   * of one that is stale ({@code may_deactivate}).
   */
  private boolean mayDeactivate(ReclaimJob job, int index) {
    ClassicScan scan = ClassicScan.of(job);
    boolean file = index >= FIRST_FILE;
    ListPair pair = file ? file(job.group()) : anon(job.group());
    if (!balancesNode) {
      return pair.inactiveIsLow();
    }
    return file ? scan.control.deactivatesFile() : scan.control.deactivatesAnon();
  }

  private boolean take(ReclaimJob job, int index, int n) {
    boolean agingActive = (index & 1) == 1;
    FrameList list = list(job.group(), index);
    job.scan.agingActive = agingActive;
    job.scan.ofFiles = index >= FIRST_FILE;
    if (agingActive || !job.shrinksAll()) {
      job.batch.takeTail(list, n);
    } else {
      while (job.batch.pages() < n && list.size() > 0 && job.chooses(frames, list.tail())) {
        int frame = list.tail();
        list.remove(frame);
        job.batch.add(frame);
      }
    }
    (job.scan.ofFiles ? file(job.group()) : anon(job.group())).noteScanned(job.batch.pages());
    if (isolationThrottles && !job.takesAll()) {
      isolated.hold(job);
    }
    return job.batch.size() > 0;
  }

  /** {@code folio_check_references} of a young page; a locked one just stays. */
  @Override
  public Outcome inUse(ReclaimJob job, int frame, boolean young, boolean slot) {
    if (job.scan.agingActive) {
      if (young) {
        lists(job.group(), frame).noteRotated(frames.pages(frame));
      }
      return Outcome.DEACTIVATE;
    }
    if (!young) {
      return Outcome.KEEP;
    }
    boolean again = frames.setReferenced(frame);
    return again || (activatesAtOnce && !job.scan.ofFiles) ? Outcome.ACTIVATE : Outcome.KEEP;
  }

  @Override
  public void putBack(Group group, FolioList batch, long set) {
    ListPair pair = lists(group, batch.frame(first(set)));
    long activated = set & batch.with(Outcome.ACTIVATE);
    long inactive = set & ~activated;
    for (long rest = set & batch.with(Outcome.WRITEBACK); rest != 0; rest = rest(rest)) {
      int frame = batch.frame(first(rest));
      if (!frames.writeback(frame)) { // written already
        pair.inactive().addTail(frame);
        inactive &= ~Long.lowestOneBit(rest);
      }
    }
    for (long rest = set & batch.with(Outcome.DEACTIVATE); rest != 0; rest = rest(rest)) {
      frames.mark(batch.frame(first(rest)), Mark.WORKINGSET, true);
    }
    pair.inactive().addHead(batch, inactive);
    pair.active().addHead(batch, activated);
    vmstat.count(VmstatItem.PGDEACTIVATE, batch.pages(set & batch.with(Outcome.DEACTIVATE)));
    vmstat.count(VmstatItem.PGACTIVATE, batch.pages(activated));
    pair.noteRotated(batch.pages(activated));
    group.growOlder(batch.pages(activated));
  }

  @Override
  public void noteCost(ReclaimJob job, int written, int rotated) {
    workingset.noteCost(
        job.group(),
        job.scan.ofFiles,
        (writesCost ? written * ioCost : 0) + (rotationsCost ? rotated : 0));
  }

  @Override
  public void freed(Group group, int frame) {
    group.growOlder(frames.pages(frame));
  }
}
