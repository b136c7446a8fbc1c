package io.faultline.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.zswap.GroupShrinker;
import io.faultline.actors.zswap.ProtectedCount;
import io.faultline.actors.zswap.SecondChance;
import io.faultline.actors.zswap.SecondChanceAll;
import io.faultline.actors.zswap.ShrinkerProtection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ZswapCountGoldenTest {

  static Stream<GoldenRow> rows() {
    return GoldenRow.of("zswap-count.csv");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void theShrinkerCountsWhatIsNotProtectedWeighedByTheCompression(GoldenRow row) {
    List<ShrinkerProtection> variants =
        row.text("variant").equals("old")
            ? List.of(new ProtectedCount())
            : List.of(new SecondChance(), new SecondChanceAll());
    for (ShrinkerProtection variant : variants) {
      GroupShrinker protection = new GroupShrinker(variant);
      for (int i = row.integer("counter_before"); i > 0; i--) {
        protection.swappedIn(); // each variant counts one of the two
        protection.readFromDevice();
      }

      boolean scans = protection.allowsScan(row.integer("lru_size"), row.integer("nr_to_scan"));
      long count =
          protection.count(
              row.integer("lru_size"), row.integer("backing_pages"), row.integer("stored_pages"));

      assertThat(count).isEqualTo(row.integer("expected_count"));
      assertThat(counter(variant)).isEqualTo(row.integer("expected_counter_after"));
      assertThat(scans).isEqualTo(row.integer("expected_scan_allowed") == 1);
    }
  }

  /** What a protection takes off a list that is longer than any counter. */
  static long counter(ShrinkerProtection protection) {
    return Integer.MAX_VALUE - protection.unprotected(Integer.MAX_VALUE);
  }
}
