package io.faultline.actors.memory.lru;

import static io.faultline.actors.memory.lru.GenerationLruvec.file;
import static io.faultline.actors.memory.lru.GenerationLruvec.generations;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.LruPolicy;
import io.faultline.actors.memory.MemoryFixtures;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.ReclaimJob;
import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Kernel;
import io.faultline.config.Lru;
import io.faultline.config.Release;
import io.faultline.config.pattern.SplitMix64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reclaim leaves out the cgroups in which it would do nothing, and no others. */
class IdleCgroupsTest {

  private static final int CGROUPS = 60;

  /** Adds cgroups whose lists have 1 to 127 pages. */
  private static MemoryState populate(boolean generations) {
    MemoryState state =
        MemoryState.free(
            1 << 20,
            new Watermarks(0, 0, 0, 0),
            Lrus.of(generations ? Lru.MULTI_GENERATION : Lru.CLASSIC));
    List<Group> groups = state.groups();
    SplitMix64 random = new SplitMix64(7);
    for (int i = 1; i <= CGROUPS; i++) {
      Group group = groups.get(state.addGroup("g" + i, Group.UNLIMITED));
      for (boolean file : List.of(false, true)) {
        int pages = 1 + random.nextBelow((2 << random.nextBelow(7)) - 1);
        for (int page = 0; page < pages; page++) {
          int frame = MemoryFixtures.allocate(state, i);

          if (generations) {
            generations(group, file).addHead(frame, 0);
          } else {
            ListPair lists = file ? ClassicLruvec.file(group) : ClassicLruvec.anon(group);
            (page % 3 == 2 ? lists.active() : lists.inactive()).addHead(frame);
          }
        }
      }
    }
    return state;
  }

  @ParameterizedTest
  @CsvSource({"5.4, false", "6.1, false", "6.12, false", "6.1, true", "6.12, true", "7.3, true"})
  void aScanOfACgroupThatIsPassedOverWouldHaveFoundNothing(String version, boolean mglru) {
    MemoryState state = populate(mglru);
    Kernel kernel = Release.named(version);
    LruPolicy lru =
        mglru
            ? new MultiGenerationLru(state, kernel, 60, job -> true)
            : new ClassicLru(state, kernel, 60, false);
    ReclaimJob job = MemoryFixtures.kswapd(state, 32);
    int passedOver = 0;
    for (int priority = 8; priority >= 0; priority--) {
      MemoryFixtures.beginPass(job, priority);
      lru.beginPass(job);
      for (int from = 2; from < CGROUPS; from++) {
        job.walk.visit(null, from - 1);
        if (lru.passOver(job, from, from + 1) > from) {
          passedOver++;
          job.walk.visit(null, from);
          lru.begin(job);
          assertThat(lru.next(job))
              .as("g%d at priority %d", from, priority)
              .isEqualTo(LruPolicy.Next.OVER);
        }
      }
    }
    assertThat(passedOver).isGreaterThan(CGROUPS);
  }

  @Test
  void theSumsOfTheNodeFollowTheLists() {
    MemoryState state = populate(true);
    List<Group> groups = state.groups();
    long before = state.node().inactiveFile();
    Generations files = file(groups.get(1));
    files.promote(files.oldest().tail());

    assertThat(state.node().inactiveFile()).isEqualTo(before - 1);
    assertThat(state.node().file())
        .isEqualTo(before)
        .isEqualTo(groups.stream().mapToLong(Group::filePages).sum());
    assertThat(state.node().inactiveAnon())
        .isEqualTo(groups.stream().mapToLong(Group::inactivePages).sum());
  }
}
