package io.faultline.actors.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.memory.lru.ClassicLists;
import io.faultline.actors.memory.lru.Lrus;
import io.faultline.config.GroupLimits;
import io.faultline.config.Lru;
import io.faultline.config.MemoryProtection;
import io.faultline.protocol.GroupReading;
import io.faultline.protocol.MemoryMessage.ReadGroup;
import io.faultline.protocol.MemoryMessage.SwapCounted;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kernel's arithmetic for a tree: top contains middle, which contains first and second. */
class GroupHierarchyTest {

  private static final long NONE = Group.UNLIMITED;

  private final MemoryState state =
      MemoryState.free(4096, new Watermarks(0, 0, 0, 0), Lrus.of(Lru.CLASSIC));
  private final Group root = state.groups().get(0);
  private final Group top = child(root, "top", 3000);
  private final Group middle = child(top, "middle", 2500);
  private final Group first = child(middle, "first", 2000);
  private final Group second = child(middle, "second", NONE);

  private Group child(Group parent, String name, long limit) {
    Group group = state.groups().get(state.addGroup(name, limit));
    group.nestIn(parent);
    return group;
  }

  private static void charge(Group group, int pages) {
    IntStream.range(0, pages).forEach(page -> group.charge());
  }

  @Test
  void theFirstCgroupUpwardsThatIsAtItsLimitRefuses() {
    charge(first, 2000);
    assertThat(first.refuser(1)).isSameAs(first);
    assertThat(second.refuser(1)).isNull();
    second.compressed(500);
    assertThat(first.refuser(1)).isSameAs(first);
    assertThat(second.refuser(1)).isSameAs(middle);
    first.uncharge();
    assertThat(first.refuser(1)).isNull();
    assertThat(top.usage()).isEqualTo(2499);
    assertThat(top.peak()).isEqualTo(2500);
    assertThat(second.headroom()).isEqualTo(1);
  }

  /** Worked by hand from {@code effective_protection}, for a parent that has 1000 pages. */
  @ParameterizedTest
  @CsvSource({
    "800, 900, 600, 400, false, 666, 333",
    "800, 900, 600, 400, true, 666, 333",
    "800, 400, 1200, 0, false, 400, 0",
    "800, 400, 1200, 0, true, 550, 450"
  })
  void childrenShareTheProtectionOfTheirParent(
      int usage, int setting, int otherUsage, int other, boolean recursive, int own, int others) {
    state.groups().forEach(group -> group.recursiveProtection(recursive));
    middle.protect(new MemoryProtection(1000, 1000));
    first.protect(new MemoryProtection(setting, setting));
    charge(first, usage);
    charge(second, otherUsage);
    second.protect(new MemoryProtection(other, other));

    assertThat(first.protection(top)).isEqualTo(new MemoryProtection(own, own));
    assertThat(second.protection(top)).isEqualTo(new MemoryProtection(others, others));
    assertThat(first.protection(middle).lowPages()).as("a child's setting").isEqualTo(setting);
    assertThat(first.protection(first)).as("its own reclaim").isEqualTo(MemoryProtection.NONE);
    assertThat(first.protection(root)).as("top has none").isEqualTo(MemoryProtection.NONE);
  }

  @Test
  void theWorstAncestorSetsThePenaltyAndSwapAddsItsOwn() {
    first.limits(new GroupLimits(1000, NONE, NONE));
    middle.limits(new GroupLimits(NONE, NONE, 100));
    top.limits(new GroupLimits(1000, NONE, NONE));
    charge(first, 1020);
    charge(second, 80);
    middle.swapUsed(105);

    assertThat(second.high().firstAbove()).isSameAs(top);
    first.high().penalty(1.0).slept();

    assertThat(top.high().sleptNanos()).as("64 s / 10²").isCloseTo(640_000_000, within(1L));
    assertThat(middle.high().sleptForSwapNanos()).isCloseTo(160_000_000, within(1L));
    assertThat(first.high().sleptNanos()).isZero();
    middle.swapUsed(200);
    assertThat(first.high().penalty(1.0).nanos()).isEqualTo(2_000_000_000);
  }

  private static int debt(Group group, int cpu, int pages) {
    int owed = group.high().refill(cpu, pages, 64);
    charge(group, pages);
    group.high().consume(cpu, pages);
    return owed;
  }

  @Test
  void theStockOfEachCpuCountsTowardsMemoryHigh() {
    middle.limits(new GroupLimits(100, NONE, NONE));

    assertThat(debt(first, 0, 1)).isZero();
    assertThat(debt(first, 1, 1)).as("two batches exceed the limit").isEqualTo(64);
    assertThat(first.high().firstAbove()).isSameAs(middle);
    assertThat(debt(first, 0, 63)).as("from the stock").isZero();
    assertThat(debt(first, 0, 1)).isEqualTo(64);
  }

  @Test
  void atMemoryMaxATaskOwesOnlyThePagesThatItCharges() {
    middle.limits(new GroupLimits(NONE, NONE, 100));
    assertThat(debt(first, 0, 64)).isZero();
    middle.swapUsed(110);
    charge(first, 1900);

    assertThat(debt(first, 0, 1)).isEqualTo(1);
    assertThat(debt(first, 0, 8)).isEqualTo(8);
    assertThat(first.high().penalty(8.0 / 64).nanos()).isCloseTo(80_000_000, within(1L));
    assertThat(debt(second, 0, 63)).isEqualTo(64);
    assertThat(debt(second, 0, 1)).as("from the stock").isZero();
  }

  @SuppressWarnings("NullAway") // The test takes the answer itself.
  @Test
  void aDaemonReadsTheSumsOfASubtree() {
    charge(first, 30);
    IntStream.range(0, 20).forEach(page -> readFilePage(first));
    first.noteScanned(5);
    second.noteScanned(6);
    SwapCounted swap = new SwapCounted(new ReadGroup(top.index(), null), 7, 100, 90);

    assertThat(GroupFiles.read(state, swap))
        .isEqualTo(new GroupReading(top.index(), 30, 7, 0, 20, 20, 11, 4076, 4096, 100, 90));
  }

  private void readFilePage(Group group) {
    int frame = state.frames().allocate(group.index());
    state.frames().holdsFile(frame, Frames.NONE, frame);
    ClassicLists.addInactiveFile(group, frame);
  }

  @Test
  void freeSwapIsTheLeastRoomOnTheWayUp() {
    top.limits(new GroupLimits(NONE, 100, NONE));
    first.limits(new GroupLimits(NONE, 50, NONE));
    top.swapUsed(40);
    assertThat(first.swapLeft()).isEqualTo(50);
    second.reserveSwap(32);
    assertThat(first.swapLeft()).isEqualTo(28);
    assertThat(first.swapLimiter()).isSameAs(top);
  }

  @Test
  void aPartialWalkGoesOnWhereTheLastOneStopped() {
    ReclaimJobs jobs = MemoryFixtures.jobs(state);
    ReclaimJob stopped = direct(jobs);
    assertThat(walk(stopped, 3)).containsExactly(top, middle, first);
    ReclaimJob next = direct(jobs);
    assertThat(walk(next, 9)).containsExactly(second);
    assertThat(walk(next, 2)).containsExactly(top, middle);

    assertThat(next.startsOver(true)).as("it freed nothing").isTrue();
    assertThat(walk(next, 9)).containsExactly(top, middle, first, second);
  }

  private ReclaimJob direct(ReclaimJobs jobs) {
    return MemoryFixtures.direct(jobs, top.subtree());
  }

  private static List<Group> walk(ReclaimJob job, int most) {
    job.beginPass();
    job.resumeWalk();
    List<Group> visited = new ArrayList<>(List.of(job.group()));
    while (visited.size() < most && job.walk.next()) {
      visited.add(job.group());
    }
    return visited;
  }
}
