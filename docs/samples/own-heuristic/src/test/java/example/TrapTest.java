package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;

class TrapTest {
  private static final Scenario SHARED_MEMORY =
      Scenario.text(
          """
          kernel = "7.3", machine.initial-readahead = cold
          devices.d.model = nvme
          swap.s { device = d, size = 32MiB }
          objects { table.pages = 64, index.pages = 4096 }
          processes.db.tasks {
            scan { object = table, access = map, pattern = sequential }
            lookup { object = index, access = map, pattern = random, think = 200us, background = true }
          }
          """);

  @Test
  void theScanIsTrappedUntilTheLookupIsHeld() {
    try (SteppedMachine machine = SHARED_MEMORY.start()) {
      for (int page = 0; page < 16; page++) {
        machine.runUntil("db.scan", "swapin_readahead").hold("db.scan");
        machine.runUntil("db.lookup", "swap_read_folio"); // It has overwritten the position.
        machine.release("db.scan").runUntil("db.scan", "swap_read_folio");
        assertThat(machine.window("db.scan")).isEqualTo(1);
      }

      machine.runUntil("db.lookup", "swapin_readahead").hold("db.lookup").runOthers();
      assertThat(machine.window("db.scan")).isEqualTo(8);
      machine.finish().keepsInvariants();
    }
  }
}
