package io.faultline.readahead;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.FaultContext.Backing;
import io.faultline.actors.readahead.ProposedReadahead;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.testkit.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProposedReadaheadTest {
  private static final String PATCH = "patches.proposed-readahead=true";
  private static final int SCAN = 0;
  private static final int LOOKUP = 1;

  private final ProposedReadahead heuristic = new ProposedReadahead(2);
  private final ReadaheadState shared = ReadaheadState.cold();
  private int farAway = 100_000;

  private static FaultContext fault(int task, Backing backing) {
    return new FaultContext(task, task, 0, false, 0, 0, 1, 0, backing);
  }

  private int scan(int slot) {
    return heuristic.window(shared, slot, 3, fault(SCAN, Backing.SOLID_STATE));
  }

  private int lookUp(Backing backing) {
    farAway += 1000;
    return heuristic.window(shared, farAway, 3, fault(LOOKUP, backing));
  }

  private void earn(int task, int hits) {
    for (int hit = 0; hit < hits; hit++) {
      heuristic.hit(shared, 0, true, fault(task, Backing.SOLID_STATE));
    }
  }

  private int borrow(Backing backing) {
    earn(SCAN, 7);
    return lookUp(backing);
  }

  @Test
  void anotherTaskHidesNeitherAdjacencyNorHits() {
    assertThat(scan(100)).isOne();
    lookUp(Backing.SOLID_STATE);
    assertThat(scan(101)).isEqualTo(2);
    borrow(Backing.SOLID_STATE);
    assertThat(scan(200)).isEqualTo(8);
  }

  @Test
  void aTaskBorrowsUntil512PagesAreUnpaidAndAgainAfterAHit() {
    lookUp(Backing.SOLID_STATE);
    for (int debt = 0; debt < 512; debt += 7) {
      assertThat(borrow(Backing.SOLID_STATE)).isEqualTo(8);
    }
    assertThat(borrow(Backing.SOLID_STATE)).isOne();
    earn(LOOKUP, 1);
    assertThat(borrow(Backing.SOLID_STATE)).isEqualTo(8);
  }

  @Test
  void aFaultOnZswapDoesNotBorrow() {
    lookUp(Backing.ZSWAP);
    assertThat(borrow(Backing.ZSWAP)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "vma"})
  void oneThreadRunsAsWithoutThePatch(String readahead) {
    Scenario alone =
        Scenario.of("contention/scan-alone")
            .set("readahead=" + readahead)
            .set(
                "processes.scan.tasks.t={ pattern = partly-random, random-share = 0.3, accesses = 3000 }");

    assertThat(slowest(alone.set(PATCH))).isEqualTo(slowest(alone));
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"vma-late-scan", "tmpfs"})
  void aLateScanIsFasterWhileVmaReadaheadIsOn(String row) {
    Scenario late = Scenario.of("contention/" + row).set("machine.vma-ra-enabled=true");

    assertThat(slowest(late.set(PATCH))).isLessThan(0.7 * slowest(late));
  }

  private static double slowest(Scenario scenario) {
    return assertThatRun(scenario.withFastDelivery()).keepsInvariants().value("slowest");
  }
}
