package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;

class StolenHitsTest {
  private static final Scenario TWO_READERS =
      Scenario.text(
          """
          readahead = cluster
          devices.d.model = sata-ssd
          swap.s { device = d, size = 4MiB }
          processes.p {
            vmas { s.pages = 32, r.pages = 256 }
            tasks.seq { vma = s, pattern = sequential }
            tasks.rnd { vma = r, pattern = random, accesses = 1 }
          }
          """);

  @Test
  void theRandomThreadTakesTheHitsOfTheSequentialOne() {
    try (SteppedMachine machine = TWO_READERS.start()) {
      machine.runUntil("p.rnd", "swapin_readahead").hold("p.rnd");
      machine.runUntil("p.seq", "swapin_readahead", 2).hold("p.seq");
      assertThat(machine.hits("p.seq")).isEqualTo(7); // It has used its whole first window.

      machine.release("p.rnd").runOthers();
      assertThat(machine.window("p.rnd")).isEqualTo(8);
      assertThat(machine.hits("p.seq")).isZero();

      machine.release("p.seq").runUntil("p.seq", "swap_read_folio");
      assertThat(machine.window("p.seq")).isEqualTo(4); // Its 7 hits would have given it 8.
      machine.finish().keepsInvariants().hits("p.seq", "p.rnd").isEqualTo(7);
    }
  }
}
