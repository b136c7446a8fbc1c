package io.faultline.readahead;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.readahead.IndexWindow;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The window of one task under {@code patches.shmem-index-readahead}. */
class IndexWindowTest {

  private final IndexWindow window = new IndexWindow();

  private int missAfter(int pageCluster, int... indexes) {
    Arrays.stream(indexes).forEach(window::step);
    return window.missed(pageCluster);
  }

  @ParameterizedTest
  @CsvSource({"-4, 0", "-3, -7", "-1, -3", "0, 0", "1, 3", "3, 7", "4, 0"})
  void aStepOfUpToThreePagesOpensAWindowInItsDirection(int step, int reach) {
    assertThat(missAfter(3, 100, 100 + step)).isEqualTo(reach);
  }

  @Test
  void aScanThatReadsEachBlockBackwardGetsTheLargestWindow() {
    assertThat(missAfter(3, 101, 100, 103, 102, 105)).isEqualTo(7);
  }

  @Test
  void aLookupOfThreePagesOpensAForwardWindowForTheNextLookup() {
    assertThat(missAfter(3, 500, 502, 501, 100)).isEqualTo(3);
  }

  @Test
  void randomMissesHalveTheWindow() {
    missAfter(3, 1, 2, 3);
    assertThat(List.of(missAfter(3, 50), missAfter(3, 90), missAfter(3, 20)))
        .containsExactly(3, 1, 0);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 1", "5, 31", "31, 31"})
  void theWindowHasTheLimitsOfVmaReadahead(int pageCluster, int reach) {
    assertThat(missAfter(pageCluster, IntStream.range(0, 300).toArray())).isEqualTo(reach);
  }
}
