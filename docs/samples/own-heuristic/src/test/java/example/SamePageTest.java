package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.Exploration;
import io.faultline.testkit.PageState;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;

class SamePageTest {
  private static final Scenario ONE_PAGE =
      Scenario.text(
          """
          machine.cpus = 2
          devices.d.model = sata-ssd
          swap.s { device = d, size = 1MiB }
          processes.p {
            vmas.v { pages = 1, populate = true }
            tasks.a { vma = v, pattern = sequential }
            tasks.b { vma = v, pattern = sequential }
          }
          """);

  @Test
  void aThreadThatHasOnlyMissedIsOvertaken() {
    try (SteppedMachine machine = ONE_PAGE.start()) {
      machine.runUntil("p.a", "swapin_readahead").hold("p.a").runOthers();
      assertThat(machine.page("p.v", 0)).isEqualTo(PageState.MAPPED);
      machine.finish().keepsInvariants().counter("pswpin").isOne();
      machine.assertOrder("p.a/do_swap_page", "p.b/swap_read_folio", "p.a/swapin_readahead");
    }
  }

  @Test
  void aThreadThatHasLockedThePageMakesTheOtherWait() {
    try (SteppedMachine machine = ONE_PAGE.start()) {
      machine.runUntil("p.a", "swap_read_folio").hold("p.a").runOthers();
      assertThat(machine.page("p.v", 0)).isEqualTo(PageState.LOCKED);
      machine.finish().keepsInvariants().majorFaults("p.b").isZero();
    }
  }

  @Test
  void noOrderReadsThePageTwice() {
    Exploration orders = ONE_PAGE.explore(2).assertNoFailure();
    assertThat(orders.outcomes()).hasSize(3).allMatch(each -> each.counter("pswpin") == 1);
  }
}
