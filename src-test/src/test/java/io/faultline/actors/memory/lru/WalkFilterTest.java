package io.faultline.actors.memory.lru;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Lru;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of the two Bloom filters the walks after a push-out use. */
class WalkFilterTest {
  private final Generations generations =
      new Generations(
          MemoryState.free(64, new Watermarks(0, 0, 0, 0), Lrus.of(Lru.MULTI_GENERATION)).frames());

  private void walkAndFind(int pmd) {
    generations.beginFilter();
    generations.dense(0, new int[] {pmd}, true);
    generations.begin();
  }

  private int[] toWalk() {
    return Objects.requireNonNull(generations.toWalk(0)).stream().toArray();
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, 1, 5",
    "true, 1, 1, 5",
    "true, 0, 2, 4",
    "true, 1, 2, 4",
    "true, 1, -1, 5",
    "false, 0, 1, 5",
    "false, 0, 2, 5",
    "false, 1, 1, 4",
    "false, 1, 2, 4"
  })
  void theSeedChoosesOnlyIfAgingRacedWithWrites(
      boolean raced, int skippedWalks, long seed, int expected) {
    walkAndFind(4); // for generation 4
    walkAndFind(5);
    for (int i = 0; i < skippedWalks; i++) {
      generations.begin();
    }
    if (raced) {
      generations.racedWithWrites();
    }

    generations.chooseFilter(seed);

    assertThat(toWalk()).containsExactly(expected);
    assertThat(generations.maxSeq()).isEqualTo(5 + skippedWalks);
    walkAndFind(6);
    assertThat(toWalk()).containsExactly(6);
  }
}
