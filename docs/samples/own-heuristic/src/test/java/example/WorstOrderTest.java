package example;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.WorstCase;
import org.junit.jupiter.api.Test;

class WorstOrderTest {
  private static final String SCAN_TIME = "tasks.db.scan.virtualNanos";
  private static final Scenario SHARED_MEMORY =
      Scenario.text(
          """
          kernel = "7.3", machine.initial-readahead = cold
          devices.d.model = nvme
          swap.s { device = d, size = 4MiB }
          objects { table.pages = 24, index.pages = 256 }
          processes.db.tasks {
            scan { object = table, access = map, pattern = sequential }
            lookup { object = index, access = map, pattern = random, think = 200us, accesses = 24 }
          }
          """);

  @Test
  void theWorstOrderTrapsTheScanUnlessEachThreadHasItsOwnState() {
    WorstCase worst = SHARED_MEMORY.findWorst(48, 1000, SCAN_TIME);
    System.out.println(worst);
    RunAssert trapped = assertThatRun(SHARED_MEMORY.withSchedule(worst.schedule()));
    trapped.windows("db.scan").containsOnlyKeys(1, 2);
    trapped.majorFaults("db.scan").isEqualTo(24); // Readahead has saved it no read.

    Scenario perThread = SHARED_MEMORY.set("readahead.scope=task");
    assertThat(worst.valueIn(perThread)).isLessThan(650_000);
    System.out.println(perThread.findWorst(48, 400, SCAN_TIME).assertNoWorseThan(650_000));
  }
}
