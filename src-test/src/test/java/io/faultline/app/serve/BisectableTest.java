package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class BisectableTest {
  private static Choice choice(Map<String, String> settings) {
    return Choice.of(
        key -> Optional.ofNullable(key.equals("source") ? "trap" : settings.get(key)),
        new Folders(List.of()),
        new Limits(1, Long.MAX_VALUE));
  }

  @Test
  void aRuleOfOneRunDoesNotReachTheOtherKernel() {
    Bisectable found =
        Bisectable.of(
            choice(Map.of("patches.proposed-readahead", "on")), choice(Map.of("kernel", "6.12")));

    assertThat(found.command())
        .endsWith(
            "--good 7.3,patches.proposed-readahead=true --bad 6.12,patches.proposed-readahead=false");
    assertThat(found.workload()).isNull();
  }

  @Test
  void theWorkloadIsTheOneThatBothKernelsCanRun() {
    assertThat(
            Bisectable.of(choice(Map.of("swappiness", "200")), choice(Map.of("kernel", "4.19")))
                .workload())
        .isEqualTo("B");
  }

  @Test
  void equalKernelsHaveNoCommand() {
    assertThat(Bisectable.of(choice(Map.of()), choice(Map.of("seed", "2"))).command()).isNull();
  }
}
