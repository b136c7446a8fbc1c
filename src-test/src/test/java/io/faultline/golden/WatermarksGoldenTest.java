package io.faultline.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class WatermarksGoldenTest {

  static Stream<GoldenRow> rows() {
    return GoldenRow.of("watermarks.csv");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void theLevelsFollowFromTheSizeOfTheZone(GoldenRow row) {
    assertThat(row.integer("managed_mib") * 256L).isEqualTo(row.unsigned("managed_pages"));

    Watermarks levels =
        Watermarks.of(
            row.unsigned("managed_pages"),
            row.integer("watermark_scale_factor"),
            row.unsigned("min_free_cap_kib"));

    assertThat(levels)
        .isEqualTo(
            new Watermarks(
                row.unsigned("expected_min_free_kib"),
                row.unsigned("expected_min_pages"),
                row.unsigned("expected_low_pages"),
                row.unsigned("expected_high_pages")));
  }

  @ParameterizedTest
  @CsvSource({
    "v6.8, memory=8GiB, 16896, 25344",
    "v6.8, memory=1GiB, 11264, 16896",
    "v6.8, memory=256MiB, 512, 768",
    "v6.8, transparent-hugepage=false, 2896, 7090",
    "v3.14, transparent-hugepage=false, 2896, 4344",
    "v3.14, watermark-scale-factor=340, 16896, 25344",
    "v3.14, watermark-gap=340, 16896, 159502",
    "v6.8, min-free-kbytes=400000, 100000, 150000",
    "v6.8, watermark-scale-factor=3000, 16896, 1275186"
  })
  void aMachineHasTheLevelsOfItsKernelAndItsSettings(
      String kernel, String setting, long min, long high) {
    Experiment experiment =
        ExperimentReader.of("mixed")
            .set("kernel=" + kernel)
            .set("machine.memory=8GiB")
            .set("machine." + setting)
            .read();

    Watermarks levels = Watermarks.of(experiment.machine(), experiment.kernel());

    assertThat(levels.min()).isEqualTo(min);
    assertThat(levels.high()).isEqualTo(high);
  }
}
