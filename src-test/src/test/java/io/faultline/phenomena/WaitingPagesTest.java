package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.invariants.CheckedRun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A task touches some pages and computes on, while another one of its group needs all memory. */
class WaitingPagesTest {

  private static final String MACHINE =
      """
      kernel = "7.3"
      machine { cpus = 2, memory = 2MiB }
      groups.g.memory-max = 512KiB
      devices.d.model = nvme
      swap.a { device = d, size = 4MiB }
      processes.few {
        group = g
        vmas { v.pages = 20, w.pages = 1 }
        tasks.t.phases = [
          { vma = v, pattern = sequential, write = true, passes = 1 }
          { vma = w, pattern = sequential, write = true, accesses = 2, think = 50ms }
        ]
      }
      processes.large {
        group = g
        vmas.v.pages = 512
        tasks.t { start = 1ms, vma = v, pattern = sequential, write = true, passes = 1 }
      }
      init = none
      push-out = false
      """;

  private static long fewOnSwap(String... settings) {
    return CheckedRun.of(MACHINE, settings).placements().vmas().get(0).end().pages();
  }

  @ParameterizedTest
  @CsvSource({"classic, 2, 0", "mglru, 2, 0", "classic, 1, 20", "mglru, 1, 20"})
  void onlyReclaimOnTheirOwnProcessorFindsThem(String lru, int cpus, int onSwap) {
    assertThat(fewOnSwap("machine.lru=" + lru, "machine.cpus=" + cpus)).isEqualTo(onSwap);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "mglru"})
  void aBatchThatWasFullIsWithinReach(String lru) {
    assertThat(fewOnSwap("machine.lru=" + lru, "processes.few.vmas.v.pages=40")).isEqualTo(31);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "mglru"})
  void nobodyIsKilledWhereTheyFillTheGroup(String lru) {
    assertThat(fewOnSwap("machine.lru=" + lru, "groups.g.memory-max=84KiB")).isEqualTo(20);
  }
}
