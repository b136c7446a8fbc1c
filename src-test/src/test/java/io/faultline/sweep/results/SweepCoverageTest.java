package io.faultline.sweep.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.grade.Unrecorded;
import io.faultline.study.output.Version;
import io.faultline.sweep.ModelCounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SweepCoverageTest {

  private final SweepCoverage coverage =
      SweepCoverage.of(
          List.of("kernel", "pages"),
          Map.of(
              Map.of("kernel", "6.1", "pages", "1"), Set.of(),
              Map.of("kernel", "6.1", "pages", "2"), Set.of(),
              Map.of("kernel", "6.10", "pages", "1"), Set.of(Unrecorded.RELEASE),
              Map.of("kernel", "6.10", "pages", "2"), Set.of(Unrecorded.RELEASE)));

  private Set<Unrecorded> at(String kernel, int model) {
    ModelCounts models = new ModelCounts();
    models.add(model, 1);
    return coverage.at(Map.of("kernel", kernel, "pages", "2"), models.models());
  }

  @Test
  void eachCombinationKeepsItsOwnCoverageWithoutTheAxesThatDoNotMatter() {
    assertThat(coverage.axes()).containsExactly("kernel");
    assertThat(at("6.1", Version.RESULTS)).isEmpty();
    assertThat(at("6.10", Version.RESULTS)).containsExactly(Unrecorded.RELEASE);
  }

  @Test
  void anEditedValueOrAnEarlierModelIsUnknown() {
    assertThat(at("7.3", Version.RESULTS)).containsExactly(Unrecorded.UNKNOWN);
    assertThat(at("6.1", Version.RESULTS - 1)).containsExactly(Unrecorded.UNKNOWN);
  }
}
