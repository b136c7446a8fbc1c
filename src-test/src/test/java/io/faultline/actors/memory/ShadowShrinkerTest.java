package io.faultline.actors.memory;

import static io.faultline.protocol.MemoryMessage.NEVER_EVICTED;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShadowShrinkerTest {

  private static final int SHADOW = 5;

  private final Frames frames = new Frames(512);
  private final ShadowShrinker shrinker = new ShadowShrinker(frames, true);

  private int frameOf(int page) {
    int frame = frames.allocate(0);
    frames.holdsFile(frame, 0, page);
    return frame;
  }

  private void evictAndShrink(int nodes) {
    for (int node = 0; node < nodes; node++) {
      int frame = frameOf(64 * node);
      shrinker.add(frame, NEVER_EVICTED);
      shrinker.evict(frame);
    }
    shrinker.shrink(0, 12);
  }

  @Test
  void nothingIsFreedUntilHalfOfTheExcessFillsABatch() {
    evictAndShrink(259);

    assertThat(shrinker.add(frameOf(0), SHADOW)).isEqualTo(SHADOW);
  }

  @Test
  void aBatchFreesTheOldestNodesThatHaveNoCachedPage() {
    shrinker.add(frameOf(1), NEVER_EVICTED);
    evictAndShrink(261);

    assertThat(shrinker.add(frameOf(0), SHADOW)).isEqualTo(SHADOW);
    assertThat(shrinker.add(frameOf(64 * 128), SHADOW)).isEqualTo(NEVER_EVICTED);
    assertThat(shrinker.add(frameOf(64 * 129), SHADOW)).isEqualTo(SHADOW);
  }
}
