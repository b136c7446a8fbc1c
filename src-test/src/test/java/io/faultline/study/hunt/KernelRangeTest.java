package io.faultline.study.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.KernelChange;
import io.faultline.config.KernelRule;
import io.faultline.config.Release;
import io.faultline.study.bisect.KernelChoice;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KernelRangeTest {
  @Test
  void theEndsKeepTheirStableVersions() {
    assertThat(KernelRange.parse("6.12.48", "6.14.5", List.of(), note -> {}).kernels())
        .map(KernelChoice::typed)
        .containsExactly("6.12.48", "6.13", "6.14.5");
  }

  @Test
  void aMissingBackportIsBlamedOnlyIfTheBadKernelLacksIt() {
    KernelRange next = new KernelRange(List.of(Release.V6_12, Release.V6_13), List.of(), Map.of());
    KernelRange later = new KernelRange(List.of(Release.V6_12, Release.V7_3), List.of(), Map.of());
    assertThat(KernelChange.between(Release.V6_12, Release.V6_13))
        .filteredOn(change -> change.kind() == KernelChange.Kind.MISSING_BACKPORT)
        .allMatch(next::mayBlame)
        .anyMatch(change -> !later.mayBlame(change));
    assertThat(KernelChange.between(Release.V6_1, Release.V6_2))
        .filteredOn(change -> change.sets(KernelRule.GENERATIONS_SPARE_REFAULTS))
        .hasSize(1)
        .noneMatch(later::mayBlame);
  }

  @Test
  void aCommitThatTheGoodKernelHasAsABackportIsNotBlamed() {
    KernelRange range = new KernelRange(List.of(Release.V6_1, Release.V7_3), List.of(), Map.of());

    assertThat(KernelChange.between(Release.V6_5, Release.V6_7))
        .anyMatch(range::mayBlame)
        .filteredOn(change -> change.sets(KernelRule.GENERATIONS_SPARE_REFAULTS))
        .hasSize(1)
        .noneMatch(range::mayBlame);
  }

  @Test
  void aStatedRuleHoldsInBetweenEvenIfBothEndsHaveItByDefault() {
    KernelRule<?> temporary =
        KernelRule.all().stream()
            .filter(
                rule ->
                    rule.in(Release.V6_1).equals(rule.in(Release.V7_3))
                        && !rule.in(Release.V6_1).equals(rule.in(Release.V6_12)))
            .findFirst()
            .orElseThrow();
    String setting = temporary.setting(Release.V6_1);
    assertThat(
            KernelRange.parse("6.1", "7.3", List.of(setting), note -> {}).kernels().stream()
                .map(temporary::setting))
        .containsOnly(setting);
  }

  @Test
  void anEndCannotContradictACommonSetting() {
    assertThatThrownBy(
            () ->
                KernelRange.parse(
                    "6.17,rules.zero-map=true",
                    "6.17",
                    List.of("rules.zero-map=false"),
                    note -> {}))
        .hasMessageContaining("also in --good or --bad");
  }
}
