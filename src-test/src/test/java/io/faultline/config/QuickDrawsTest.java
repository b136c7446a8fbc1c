package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.pattern.AccessPattern;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.config.pattern.Zipf;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What makes draws quicker leaves each of them as it was. */
class QuickDrawsTest {

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "1,1",
    "7,0.001",
    "1000,0.5",
    "131072,0.9",
    "131072,1",
    "50000,1.3",
    "1000000000,0.99",
    "1000000000,2",
    "500,10"
  })
  void aLongWalkByZipfIsLikeManyThatAreTooShortForATable(int pages, double exponent) {
    AccessPattern whole = new Zipf(exponent).walk(pages, new SplitMix64(5));
    SplitMix64 shared = new SplitMix64(5);
    for (int part = 0; part < 300; part++) {
      AccessPattern brief = new Zipf(exponent).walk(pages, shared);
      assertThat(thousand(whole)).isEqualTo(thousand(brief));
    }
  }

  @Test
  void theQuickLognormalIsWithinTheMarginThatItIsTrustedBy() {
    SplitMix64 random = new SplitMix64(3);
    double worst = 0;
    for (int i = 0; i < 500_000; i++) {
      double small = Math.scalb(random.nextDouble(), -random.nextBelow(53));
      double u = Math.min(Math.nextDown(1.0), i % 2 == 0 ? small : 1 - small);
      double v = i % 3 == 0 ? random.nextBelow(256) / 256.0 : random.nextDouble();
      double normal = Math.sqrt(-2 * StrictMath.log(1 - u)) * StrictMath.cos(2 * Math.PI * v);
      double exact = StrictMath.exp(3 * normal - 4.5);
      worst = Math.max(worst, Math.abs(JitterSource.nearLognormal(3, u, v) / exact - 1));
    }
    assertThat(worst).isLessThan(JitterSource.NEAR / 5);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.49999999999999994, 0.5, 1.5, 2.4999999999999996, 0x1p52 + 1, 0x1p61})
  void roundingIsThatOfMath(double x) {
    assertThat(NearMath.round(x)).isEqualTo(Math.round(x));
  }

  private static int[] thousand(AccessPattern pattern) {
    return IntStream.generate(pattern::next).limit(1000).toArray();
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 50_000, 3_600_000_000_000L})
  void lognormalTimesAreThoseOfStrictMath(long nanos) {
    JitterSource jitter =
        JitterSource.of(new JitterSpec(JitterSpec.Distribution.LOGNORMAL, 2, 0, 0), 9);
    SplitMix64 random = new SplitMix64(9);
    for (int i = 0; i < 100_000; i++) {
      double normal =
          Math.sqrt(-2 * StrictMath.log(1 - random.nextDouble()))
              * StrictMath.cos(2 * Math.PI * random.nextDouble());
      assertThat(jitter.apply(0, nanos))
          .isEqualTo(Math.round(nanos * StrictMath.exp(2 * normal - 2)));
    }
  }
}
