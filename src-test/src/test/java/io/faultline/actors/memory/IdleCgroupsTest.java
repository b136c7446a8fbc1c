package io.faultline.actors.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Kernel;
import io.faultline.config.SplitMix64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reclaim leaves out the cgroups in which it would do nothing, and no others. */
class IdleCgroupsTest {

  private static final int CGROUPS = 60;

  private final MemoryState state = MemoryState.free(1 << 20, new Watermarks(0, 0, 0, 0));
  private final List<Group> groups = state.groups();

  /** Adds cgroups whose lists have 1 to 127 pages. */
  private void populate(boolean generations) {
    SplitMix64 random = new SplitMix64(7);
    for (int i = 1; i <= CGROUPS; i++) {
      Group group = groups.get(state.addGroup("g" + i, Group.UNLIMITED));
      for (boolean file : List.of(false, true)) {
        int pages = 1 + random.nextBelow((2 << random.nextBelow(7)) - 1);
        for (int page = 0; page < pages; page++) {
          int frame = state.frames().allocate(i);
          ListPair lists = file ? group.file() : group.anon();
          if (generations) {
            group.generations(file).addHead(frame, 0);
          } else {
            (page % 3 == 2 ? lists.active() : lists.inactive()).addHead(frame);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"5.4, false", "6.1, false", "6.12, false", "6.1, true", "6.12, true", "7.3, true"})
  void aScanOfACgroupThatIsPassedOverWouldHaveFoundNothing(String version, boolean mglru) {
    populate(mglru);
    Kernel kernel = Kernel.named(version);
    LruPolicy lru =
        mglru
            ? new MultiGenerationLru(state, kernel, 60, job -> true)
            : new ClassicLru(state, kernel, 60, () -> 0);
    ReclaimJob job = new ReclaimJobs(state, 32).kswapd(32);
    int passedOver = 0;
    for (int priority = 8; priority >= 0; priority--) {
      job.priority = priority;
      job.beginPass();
      lru.beginPass(job);
      for (int from = 2; from < CGROUPS; from++) {
        job.visit(null, from - 1);
        if (lru.passOver(job, from, from + 1) > from) {
          passedOver++;
          job.visit(null, from);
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
    populate(true);
    long before = state.node().inactiveFile();
    Generations files = groups.get(1).fileGenerations();
    files.promote(files.oldest().tail());

    assertThat(state.node().inactiveFile()).isEqualTo(before - 1);
    assertThat(state.node().file())
        .isEqualTo(before)
        .isEqualTo(groups.stream().mapToLong(Group::filePages).sum());
    assertThat(state.node().inactiveAnon())
        .isEqualTo(groups.stream().mapToLong(Group::inactivePages).sum());
  }
}
