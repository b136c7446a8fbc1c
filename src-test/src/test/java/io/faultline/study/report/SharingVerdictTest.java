package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule that judges the times of a few seeds. */
class SharingVerdictTest {

  @ParameterizedTest
  @CsvSource({
    "120, 100, SLOWER",
    "100, 120, FASTER",
    "106, 100, UNDECIDED",
    "101, 100, SAME",
    "20 96 50, 15 15 15, SLOWER",
    "96 15 15, 15 15 15, UNDECIDED",
    "104 209 311, 100 200 300, SLOWER",
    "110 90 100, 100 100 100, UNDECIDED",
    "101 99 102, 100 100 100, SAME",
    "9 20 20 20 20 20, 10 10 10 10 10 10, SLOWER"
  })
  void aVerdictNeedsALargeEffectOrSeedsThatAgree(
      String shared, String own, SharingVerdict verdict) {
    assertThat(SharingVerdict.of(times(shared), times(own))).isEqualTo(verdict);
  }

  private static double[] times(String text) {
    return Stream.of(text.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
  }

  @ParameterizedTest
  @CsvSource({"1000, FASTER", "5000, UNDECIDED"})
  void aBackgroundTaskThatRanLongerIsNotCalledFaster(double elapsed, SharingVerdict verdict) {
    Sharers task = new Sharers("p.t", List.of("p.t"), true, "tasks.p.t.throughput");
    assertThat(
            SharingSummary.Effect.of(
                    task,
                    List.of(new Sharers.Time(8, elapsed)),
                    List.of(new Sharers.Time(10, 1000)),
                    true)
                .verdict())
        .isEqualTo(verdict);
  }
}
