package io.faultline.app.resident;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapShrinkerTest {
  private long heapMib = 200;
  private long liveMib = 200;
  private int collections;
  private final HeapShrinker shrinker =
      new HeapShrinker(
          () -> heapMib << 20,
          () -> {
            collections++;
            heapMib = liveMib;
          });

  private void commandAdds(int mib) {
    heapMib += mib;
    shrinker.shrinkIfGrown();
  }

  @Test
  void eachLargeCommandIsCollectedAtOnce() {
    commandAdds(3000);
    commandAdds(1000);

    assertThat(collections).isEqualTo(2);
  }

  @Test
  void smallCommandsAreCollectedOnlyWhenTheyAddUp() {
    commandAdds(100);
    assertThat(collections).isZero();
    commandAdds(100);
    assertThat(collections).isOne();
  }

  @Test
  void aHeapThatCannotShrinkIsNotCollectedAfterEveryCommand() {
    liveMib = 1000;
    commandAdds(3000);
    commandAdds(0);

    assertThat(collections).isOne();
  }
}
