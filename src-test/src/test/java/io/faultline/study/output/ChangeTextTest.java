package io.faultline.study.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTextTest {

  @ParameterizedTest
  @CsvSource({
    "4.1, 4.1 times slower, takes 4.1 times as long, 4.1x slower, 4.1 times as long",
    "0.25, 4.0 times faster, is 4.0 times as fast, 4.0x faster, 75 % less",
    "1.25, 25 % slower, takes 25.0 % more time, 1.3x slower, 25 % longer",
    "0.8, 25 % faster, takes 20.0 % less time, 1.3x faster, 20 % less",
    "1, no change, takes 0.0 % more time, same, 0.0 % longer"
  })
  void wordsARatio(double ratio, String speed, String predicate, String brief, String length) {
    assertThat(ChangeText.speed(ratio)).isEqualTo(speed);
    assertThat(ChangeText.predicate(ratio)).isEqualTo(predicate);
    assertThat(ChangeText.briefSpeed(ratio)).isEqualTo(brief);
    assertThat(ChangeText.length(ratio)).isEqualTo(length);
  }

  @ParameterizedTest
  @CsvSource({"-0.5, 50.0 % lower", "8.5, 850.0 % higher", "1473, 1474 times as high"})
  void aTenfoldRiseIsAFactor(double share, String level) {
    assertThat(ChangeText.level(share)).isEqualTo(level);
  }
}
