package io.faultline.actors.memory.lru;

import static io.faultline.actors.memory.lru.ClassicLruvec.anon;
import static io.faultline.actors.memory.lru.ClassicLruvec.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.MemoryFixtures;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.ReclaimJob;
import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Lru;
import io.faultline.config.Release;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rules that decide between cgroups, and between anonymous and file pages. */
class NodeReclaimRulesTest {

  private final MemoryState state =
      MemoryState.free(1024, new Watermarks(0, 0, 0, 0), Lrus.of(Lru.CLASSIC));
  private final List<Group> groups = state.groups();
  private final Group root = groups.get(0);
  private final Group idle = groups.get(state.addGroup("idle", Group.UNLIMITED));
  private final Group busy = groups.get(state.addGroup("busy", Group.UNLIMITED));

  private void activePages(Group group, int pages) {
    IntStream.range(0, pages)
        .forEach(
            page -> anon(group).active().addHead(MemoryFixtures.allocate(state, group.index())));
  }

  @Test
  void aCgroupThatWasAgedIsNotVisitedUntilAllOthersHaveFollowed() {
    MemcgLru memcgs = new MemcgLru(groups);

    memcgs.makeYoung(idle);
    memcgs.skip(root);
    assertThat(memcgs.old().stream().mapToObj(groups::get)).containsExactlyInAnyOrder(root, busy);
    memcgs.skip(root);
    assertThat(memcgs.old().stream().mapToObj(groups::get)).containsExactly(busy);
    memcgs.makeYoung(busy);
    assertThat(memcgs.old().stream().mapToObj(groups::get))
        .containsExactlyInAnyOrder(root, idle, busy);
  }

  @Test
  void laggingStatisticsChangeOnlyInTheSubtreeThatIsFlushed() {
    Group leaf = child(busy);
    LruvecStats stats = new LruvecStats(state, true, group -> {});
    activePages(idle, 10);
    activePages(leaf, 5);
    List<Group> all = List.of(root, idle, busy, leaf);

    stats.beforeNodePass(12);
    assertThat(all).map(stats::pages).containsExactly(0L, 0L, 0L, 0L);
    stats.flush(busy);
    assertThat(all).map(stats::pages).containsExactly(0L, 0L, 5L, 5L);
    stats.flush(root);
    assertThat(all).map(stats::pages).containsExactly(15L, 10L, 5L, 5L);
  }

  @Test
  void aLaggingCostCountsAfterTheFlushAndIsHalvedUntilItFits() {
    LruvecStats stats = new LruvecStats(state, true, group -> {});
    Workingset workingset = new Workingset(groups, stats, true);
    activePages(busy, 100);
    stats.flush(root);
    workingset.noteCost(busy, false, 160);

    workingset.updateCost(root);
    assertThat(anon(root).cost()).isZero();
    stats.flush(root);
    workingset.updateCost(root);
    assertThat(anon(root).cost()).isEqualTo(20);
    workingset.updateCost(root);
    assertThat(anon(root).cost()).isEqualTo(20);
  }

  @Test
  void aPageThatZswapHasWrittenBackEntersItsListAtTheHead() {
    ClassicLru lru = new ClassicLru(state, Release.V6_12, 60, false);
    for (FrameList list : List.of(anon(busy).inactive(), anon(busy).active())) {
      int written = MemoryFixtures.allocate(state, busy.index());
      int other = MemoryFixtures.allocate(state, busy.index());
      list.addHead(written);
      lru.heldBack(busy, written);
      list.addHead(other);
      lru.broughtBack(busy, written);

      assertThat(list.size()).isEqualTo(2);
      assertThat(list.tail()).isEqualTo(other);
    }
  }

  @Test
  void aDeactivatedPageIsActivatedAgainByOneAccess() {
    ClassicLru lru = new ClassicLru(state, Release.V6_12, 60, false);
    ReclaimJob job = MemoryFixtures.ofGroup(state, busy, 32);
    int frame = MemoryFixtures.allocate(state, busy.index());
    assertThat(lru.inUse(job, frame, true, false)).isEqualTo(ReclaimJob.Outcome.KEEP);
    assertThat(lru.inUse(job, frame, true, false)).isEqualTo(ReclaimJob.Outcome.ACTIVATE);

    job.scan.agingActive = true;
    assertThat(lru.inUse(job, frame, false, false)).isEqualTo(ReclaimJob.Outcome.DEACTIVATE);
    job.scan.agingActive = false;
    assertThat(lru.inUse(job, frame, true, false)).isEqualTo(ReclaimJob.Outcome.ACTIVATE);
  }

  @Test
  void aPageThatTheNodeEvictedCompetesWithThePagesOfAllCgroups() {
    LruvecStats stats = new LruvecStats(state, false, group -> {});
    Workingset workingset = new Workingset(groups, stats, false);
    activePages(idle, 100);
    stats.beforeNodePass(12);

    busy.growOlder(100);
    assertThat(workingset.isRecent(busy, true, Workingset.OF_ROOT)).isTrue();
    assertThat(workingset.isRecent(busy, true, 0)).isFalse();
    idle.growOlder(1);
    assertThat(workingset.isRecent(busy, true, Workingset.OF_ROOT)).isFalse();
  }

  @Test
  void anonymousPagesDoNotCountAsCompetitorsWhileSwapIsFull() {
    LruvecStats stats = new LruvecStats(state, false, group -> {});
    activePages(busy, 100);
    busy.growOlder(50);
    MemoryFixtures.fillSwap(state);

    assertThat(new Workingset(groups, stats, false).isRecent(busy, true, 0)).isFalse();
  }

  /** File tier 1 refaults at 50 %, file tier 0 at 40 % and anonymous tier 0 at 10 %. */
  private Evictable refaulting(int swappiness, boolean since614) {
    Generations anon = new Generations(state.frames());
    Generations file = new Generations(state.frames());
    file.addHead(MemoryFixtures.allocate(state, busy.index()), file.minSeq());
    refault(file.tiers(), 1, 500);
    refault(file.tiers(), 0, 400);
    refault(anon.tiers(), 0, 100);
    return new Evictable(anon, file, swappiness, since614, since614);
  }

  private static void refault(Tiers tiers, int tier, int perThousand) {
    IntStream.range(0, 1000).forEach(page -> tiers.met(tier, 1));
    IntStream.range(0, perThousand).forEach(page -> tiers.refaulted(tier, 1));
  }

  @Test
  void before6_14ATierIsWeighedAgainstTheOtherTypeBySwappiness() {
    assertThat(refaulting(60, false).highestTier(true, true)).isZero();
    assertThat(refaulting(10, false).highestTier(true, true)).isEqualTo(Tiers.WORKINGSET);
  }

  @Test
  void theFallbackAndLaterKernelsWeighATierAgainstItsOwnType() {
    assertThat(refaulting(60, false).highestTier(true, false)).isEqualTo(Tiers.WORKINGSET);
    assertThat(refaulting(60, true).highestTier(true, true)).isEqualTo(Tiers.WORKINGSET);
  }

  @Test
  void aPageThatAnAncestorEvictedCompetesWithThePagesOfItsSubtree() {
    Group top = child(root);
    Group middle = child(top);
    Group first = child(middle);
    Group second = child(middle);
    Workingset workingset =
        new Workingset(state.groups(), new LruvecStats(state, false, group -> {}), false);
    IntStream.range(0, 100)
        .forEach(
            page -> anon(second).active().addHead(MemoryFixtures.allocate(state, second.index())));
    second.growOlder(7);
    int byTop = workingset.evictionAge(first, top);
    int byItself = workingset.evictionAge(first, first);

    first.growOlder(100);
    assertThat(workingset.isRecent(first, true, byTop)).isTrue();
    assertThat(workingset.isRecent(first, true, byItself)).isFalse();
    second.growOlder(1);
    assertThat(workingset.isRecent(first, true, byTop)).isFalse();
  }

  private Group child(Group parent) {
    Group group = groups.get(state.addGroup("g" + groups.size(), Group.UNLIMITED));
    group.nestIn(parent);
    return group;
  }
}
