package io.faultline.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.zswap.ProtectedCount;
import io.faultline.actors.zswap.ShrinkerProtection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ZswapProtectDecayGoldenTest {

  static Stream<GoldenRow> rows() {
    return GoldenRow.of("zswap-protect-decay.csv");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void aStoreProtectsOneMoreAndHalvesBeyondAQuarterOfTheList(GoldenRow row) {
    ShrinkerProtection protection = new ProtectedCount();
    for (int i = row.integer("protected_before"); i > 0; i--) {
      protection.swappedIn();
    }
    List<Integer> sequence = new ArrayList<>();

    for (int size : row.integers("lru_sizes_after_each_add")) {
      protection.stored(size);
      sequence.add((int) ZswapCountGoldenTest.counter(protection));
    }

    assertThat(sequence).isEqualTo(row.integers("expected_protected_sequence"));
  }
}
