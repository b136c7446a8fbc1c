package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.study.runs.Runner;
import io.faultline.validation.validate.KillRates.Counts;
import io.faultline.validation.validate.KillRates.Rate;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often each side kills. */
class KillRatesTest {

  private static KillRates rates(Counts... settings) {
    return Objects.requireNonNull(KillRates.of(List.of(settings)));
  }

  @Test
  void theIntervalOfNoKillOrOnlyKillsHasAClosedForm() {
    double bound = Math.pow(0.025, 1.0 / 25);

    assertThat(Rate.of(0, 25).low()).isZero();
    assertThat(Rate.of(0, 25).high()).isCloseTo(1 - bound, within(1e-6));
    assertThat(Rate.of(25, 25).low()).isCloseTo(bound, within(1e-6));
    assertThat(Rate.of(25, 25).high()).isOne();
  }

  @Test
  void oneSettingGetsFishersExactTest() {
    // All 7 kills fall on one side with a chance of C(20, 7) / C(40, 7).
    assertThat(rates(new Counts(0, 20, 7, 20)).p()).isCloseTo(2.0 * 77520 / 18643560, within(1e-9));
    assertThat(rates(new Counts(7, 20, 0, 20)).differ()).isTrue();
    assertThat(rates(new Counts(0, 5, 7, 20)).differ()).isFalse();
    assertThat(rates(new Counts(0, 5, 0, 20)).p()).isOne();
  }

  @Test
  void smallDifferencesOfManySettingsAddUp() {
    Counts[] settings =
        Stream.generate(() -> new Counts(0, 1, 1, 1)).limit(6).toArray(Counts[]::new);

    assertThat(rates(settings).p()).isCloseTo(2.0 / 64, within(1e-9));
  }

  @Test
  void unequalNumbersOfRunsDoNotMakeADifference() {
    assertThat(rates(new Counts(2, 2, 20, 20), new Counts(0, 20, 0, 2)).differ()).isFalse();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "quota-disk/pair quota-disk/base quota-disk/page-cluster-5, 2",
    "plugged-writer, 6",
    "plugged-writer-limits/mglru-1 plugged-writer-limits/mglru-2, 7",
    "plugged-writer-limits/classic-1 plugged-writer-limits/classic-2, 14"
  })
  void writesInAPlugKillAsOftenAsOnLinux(String recordings, int recordedKills)
      throws InterruptedException {
    List<Path> paths =
        Stream.of(recordings.split(" ", -1))
            .map(name -> Path.of("src/test/resources/recordings/timed", name))
            .toList();
    List<TimedComparison> rows =
        new TimedEmulation(TimedSetting.read(paths), null, null).compare(new Runner());
    KillRates rates = Objects.requireNonNull(TimedValidation.of(rows).summary().killRates());

    assertThat(rates.recorded().kills()).isEqualTo(recordedKills);
    assertThat(rates.emulated().kills()).isPositive();
    assertThat(rates.differ()).as("%s", rates).isFalse();
  }
}
