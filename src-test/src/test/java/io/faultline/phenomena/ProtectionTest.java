package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code memory.min} and {@code memory.low}: an idle process beside one that wants all memory. */
class ProtectionTest {

  private static final String MACHINE =
      """
          machine.memory = 32MiB
          groups.kept {}
          devices.d.model = nvme
          swap.a { device = d, size = 128MiB }
          processes.idle { group = kept, vmas.v { pages = 4096, populate = true } }
          processes.large { vmas.v.pages = 16384, tasks.t { vma = v, pattern = sequential, passes = 3 } }
          push-out = false
          """;

  private static long idleOnSwap(String... settings) {
    return Runs.text(MACHINE, settings).placements().vmas().get(0).end().pages();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"6.1,classic,min", "6.1,classic,low", "6.18,mglru,min", "7.3,mglru,low"})
  void aGroupKeepsWhatIsProtected(String kernel, String lru, String key) {
    String on = "kernel=" + kernel;
    assertThat(idleOnSwap(on, "machine.lru=" + lru)).isGreaterThan(3000);
    assertThat(idleOnSwap(on, "machine.lru=" + lru, "groups.kept.memory-" + key + "=16MiB"))
        .isZero();
  }

  @Test
  void whatIsAboveTheProtectionGoes() {
    assertThat(idleOnSwap("groups.kept.memory-low=12MiB")).isBetween(500L, 1100L);
  }

  @Tag("integration")
  @Test
  void lowGivesWayWhenNothingElseIsLeft() {
    assertThat(idleOnSwap("groups.kept.memory-low=32MiB", "processes.large.group=kept"))
        .isPositive();
  }

  @Test
  void itsOwnLimitDoesNotAskForIt() {
    assertThat(idleOnSwap("groups.kept={ memory-max = 8MiB, memory-min = 16MiB }"))
        .isGreaterThanOrEqualTo(2048);
  }
}
