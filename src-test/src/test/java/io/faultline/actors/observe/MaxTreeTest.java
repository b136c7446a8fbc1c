package io.faultline.actors.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.pattern.SplitMix64;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaxTreeTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 8, 9, 100})
  void itFindsWhatALinearSearchFinds(int size) {
    SplitMix64 random = new SplitMix64(size);
    MaxTree tree = new MaxTree(size);
    long[] values = new long[size];
    Arrays.fill(values, MaxTree.NONE);
    for (int step = 0; step < 500; step++) {
      int changed = random.nextBelow(size);
      values[changed] = random.nextBelow(50);
      tree.set(changed, values[changed]);
      int from = random.nextBelow(size);
      int to = from + random.nextBelow(size - from + 1);
      long least = random.nextBelow(55);
      assertThat(tree.first(from, to, least))
          .isEqualTo(
              IntStream.range(from, to).filter(i -> values[i] >= least).findFirst().orElse(to));
      assertThat(tree.max()).isEqualTo(Arrays.stream(values).max().orElseThrow());
    }
  }
}
