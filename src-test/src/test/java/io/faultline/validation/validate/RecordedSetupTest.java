package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.runs.Runner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recorded machines whose times depend on what reclaim did while their memory was filled. */
@Tag("integration")
class RecordedSetupTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the filling thread shares its CPU with kswapd, 3013, p1",
    "two reclaimers age two cgroups, 6015, p2"
  })
  void aProcessTakesAboutAsLongAsOnTheKernel(String rule, int machine, String process)
      throws InterruptedException {
    Path directory = Path.of("src/test/resources/recordings/timed/tuning/machine-" + machine);
    List<TimedSetting> baseline = TimedSetting.read(List.of(directory)).subList(0, 1);

    assertThat(new TimedEmulation(baseline, null, null).compare(new Runner()).get(0).processes())
        .as(rule)
        .filteredOn(time -> time.name().equals(process))
        .singleElement()
        .satisfies(time -> assertThat(time.error()).isBetween(-0.25, 0.25));
  }
}
