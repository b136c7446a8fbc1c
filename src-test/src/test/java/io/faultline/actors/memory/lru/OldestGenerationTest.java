package io.faultline.actors.memory.lru;

import static io.faultline.actors.memory.lru.GenerationLruvec.anon;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.LruPolicy.Next;
import io.faultline.actors.memory.MemoryFixtures;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.ReclaimJob;
import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Lru;
import io.faultline.config.Release;
import io.faultline.protocol.MemoryMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which pages of the oldest generation reclaim takes, from one kernel to the next. */
class OldestGenerationTest {

  private static final int[] NONE = {};

  private final MemoryState state =
      MemoryState.free(64, new Watermarks(0, 0, 0, 0), Lrus.of(Lru.MULTI_GENERATION));
  private final Group group = state.groups().get(0);

  private final ReclaimJob job = MemoryFixtures.direct(state);

  private MultiGenerationLru lru(String release) {
    return new MultiGenerationLru(state, Release.named(release), 60, walked -> false);
  }

  private int charged(MultiGenerationLru lru, int evictionAge) {
    int frame = MemoryFixtures.allocate(state, 0);
    lru.charged(group, frame, evictionAge, true);
    return frame;
  }

  /** The first batch, at whatever priority it comes. */
  private List<Integer> taken(MultiGenerationLru lru) {
    lru.begin(job);
    while (lru.next(job) != Next.BATCH) {
      job.round().priority--;
      lru.begin(job);
    }
    List<Integer> frames = new ArrayList<>();
    Arrays.stream(MemoryFixtures.batch(job)).forEach(frames::add);
    return frames;
  }

  @Test
  void upTo6_11APageThatCameBackSoonIsSparedOnceMore() {
    MultiGenerationLru lru = lru("6.1");
    charged(lru, lru.evictionAge(job));
    int other = charged(lru, MemoryMessage.NEVER_EVICTED);

    assertThat(taken(lru)).containsExactly(other);
  }

  @Test
  void since6_12ItIsNot() {
    MultiGenerationLru lru = lru("6.12");
    int back = charged(lru, lru.evictionAge(job));
    int other = charged(lru, MemoryMessage.NEVER_EVICTED);

    assertThat(taken(lru)).containsExactly(back, other);
  }

  @Test
  void upTo6_11APageUnderWritebackGoesOnToTheNextGeneration() {
    MultiGenerationLru lru = lru("6.1");
    MemoryFixtures.beginWriteback(state, charged(lru, MemoryMessage.NEVER_EVICTED));
    int other = charged(lru, MemoryMessage.NEVER_EVICTED);

    assertThat(taken(lru)).containsExactly(other);
  }

  @Test
  void since6_12ItIsTakenAndFoundToBeWrittenStill() {
    MultiGenerationLru lru = lru("6.12");
    int written = charged(lru, MemoryMessage.NEVER_EVICTED);
    MemoryFixtures.beginWriteback(state, written);
    int other = charged(lru, MemoryMessage.NEVER_EVICTED);

    assertThat(taken(lru)).containsExactly(written, other);
  }

  @Test
  void aPageThatWaitsToBeActivatedIsPinnedIfItIsTaken() {
    MultiGenerationLru lru = lru("6.12");
    int young = charged(lru, MemoryMessage.NEVER_EVICTED);
    int old = charged(lru, MemoryMessage.NEVER_EVICTED);
    anon(group).begin();
    lru.foundYoung(job, new int[] {young}, 0, NONE);

    assertThat(taken(lru)).containsExactly(young, old);
    assertThat(lru.pins(young)).isTrue();
    assertThat(lru.pins(old)).isFalse();
  }
}
