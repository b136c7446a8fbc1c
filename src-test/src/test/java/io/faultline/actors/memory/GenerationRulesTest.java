package io.faultline.actors.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.LruPolicy.Next;
import io.faultline.config.Kernel;
import io.faultline.golden.GoldenRow;
import io.faultline.protocol.MemoryMessage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the generations put a page, and how far a scan of them goes, from 6.12 to 7.3. */
class GenerationRulesTest {

  private static final int PAGES = 262_144;
  private static final int[] NONE = {};

  private final MemoryState state = MemoryState.free(2 * PAGES, new Watermarks(0, 0, 0, 0));
  private boolean aged;

  private MultiGenerationLru lru(String release) {
    return new MultiGenerationLru(
        state,
        Kernel.named(release),
        60,
        walked -> {
          aged = true;
          return false;
        });
  }

  private Group limitedGroup() {
    return state.groups().get(state.addGroup("t", PAGES));
  }

  private int page(MultiGenerationLru lru, Group group, int evictionAge) {
    int frame = state.frames().allocate(1);
    lru.charged(group, frame, evictionAge, true);
    return frame;
  }

  private static long generation(Group group, int frame) {
    return group.generations().maxSeq() - group.generations().below(frame);
  }

  /** Has generations up to a number, the oldest with a page. */
  private void generations(Group group, int oldest, int youngest) {
    while (group.generations().maxSeq() < youngest) {
      group.generations().begin();
    }
    int frame = state.frames().allocate(1);
    group.generations().addHead(frame, oldest);
    group.generations().dropBefore(group.generations().oldestInUse());
  }

  @ParameterizedTest
  @CsvSource({"6.12", "6.18", "7.3"})
  void aPageOfAFaultBeginsLowerFromOneKernelToTheNext(String kernel) {
    MultiGenerationLru lru = lru(kernel);
    Group group = limitedGroup();
    generations(group, 5, 7);
    int evictedBefore = 4;

    assertThat("generation " + generation(group, page(lru, group, evictedBefore)))
        .isEqualTo(GoldenRow.expected("G-1", "a read fault brings", kernel));
    assertThat("generation " + generation(group, page(lru, group, MemoryMessage.NEVER_EVICTED)))
        .isEqualTo(GoldenRow.expected("G-1", "new anonymous page", kernel));
  }

  @ParameterizedTest
  @CsvSource({"6.18", "7.3"})
  void theFirstSightingMarksAPageOrMakesItYoung(String kernel) {
    MultiGenerationLru lru = lru(kernel);
    Group group = limitedGroup();
    generations(group, 4, kernel.equals("6.18") ? 5 : 6);
    int frame = page(lru, group, 3);
    while (group.generations().maxSeq() < 6) {
      group.generations().begin();
    }
    assertThat(generation(group, frame)).isEqualTo(4);

    ReclaimJob job = new ReclaimJobs(state, Memory.SWAP_CLUSTER_MAX).kswapd(Long.MAX_VALUE);
    job.walksAwaited = 1;
    lru.foundYoung(job, new int[] {frame}, 0, NONE);
    String found =
        generation(group, frame) == 4 ? "stays in 4 and is marked referenced" : "promoted to 6";
    assertThat(found).isEqualTo(GoldenRow.expected("G-2", "finds it young", kernel));

    lru.foundYoung(job, new int[] {frame}, 0, NONE);
    assertThat(generation(group, frame)).isEqualTo(6);
  }

  @ParameterizedTest
  @CsvSource({
    "7.0, 6, 25600, 0, four generations",
    "7.1, 6, 25600, 0, four generations",
    "7.3, 6, 25600, 0, four generations",
    "7.1, 11, 262144, 1, three generations",
    "7.3, 11, 262144, 1, three generations"
  })
  void aScanAtAGroupsLimitEndsSoonerAndAgesOnItsWay(
      String kernel, int priority, int pages, int oldest, String situation) {
    MultiGenerationLru lru = lru(kernel);
    Group group = limitedGroup();
    for (int i = 0; i < pages; i++) {
      int frame = state.frames().allocate(1);
      group.generations().addHead(frame, i < 1_000 ? oldest : oldest + 1 + i % (3 - oldest));
    }
    group.generations().dropBefore(group.generations().oldestInUse());
    ReclaimJob job =
        new ReclaimJob(
            0, new FolioList(state.frames()), List.of(group), false, 64, 0, null, null, null);
    job.priority = priority;

    lru.begin(job);
    while (lru.next(job) == Next.BATCH) {
      job.reclaimed += job.batch.size();
      job.batch.clear();
    }

    String evicted = job.reclaimed + " evicted";
    String said = aged ? "a generation begins and " + job.reclaimed + " are evicted" : evicted;
    assertThat(said).isEqualTo(GoldenRow.expected("G-3", situation, kernel));
  }

  @ParameterizedTest
  @CsvSource({"63, 1", "64, 0"})
  void theWorkingSetIsSparedOnceEnoughOfItHasComeBack(int refaults, int evicted) {
    MultiGenerationLru lru = lru("7.3");
    Group group = limitedGroup();
    int frame = state.frames().allocate(1);
    state.frames().mark(frame, Frames.Mark.WORKINGSET, true);
    group.generations().addHead(frame, 0);
    for (int i = 0; i < refaults; i++) {
      page(lru, group, Tiers.WORKINGSET << MemoryMessage.TIER_SHIFT);
    }
    ReclaimJob job =
        new ReclaimJob(
            0, new FolioList(state.frames()), List.of(group), false, 64, 0, null, null, null);
    job.priority = 6;

    lru.begin(job);
    lru.next(job);

    assertThat(job.batch.size()).isEqualTo(evicted);
  }
}
