package io.faultline.scenario;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.faultline.config.ConfigError;
import io.faultline.testkit.Event;
import io.faultline.testkit.PageState;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A test holds threads of a whole machine, and reads its state in between. */
class SteppedMachineTest {

  static final Scenario ONE_PAGE =
      Scenario.text(
          """
          order = names
          machine.cpus = 2
          devices.d.model = sata-ssd
          swap.s { device = d, size = 1MiB }
          processes.p {
            vmas.v { pages = 1, populate = true }
            tasks.a { vma = v, pattern = sequential }
            tasks.b { vma = v, pattern = sequential }
          }
          """);

  static final Scenario TWO_READERS =
      Scenario.text(
          """
          order = names
          readahead = cluster
          devices.d.model = sata-ssd
          swap.s { device = d, size = 4MiB }
          processes.p {
            vmas { s.pages = 32, r.pages = 256 }
            tasks.seq { vma = s, pattern = sequential }
            tasks.rnd { vma = r, pattern = random, accesses = 1 }
          }
          """);

  static final Scenario WRITEBACK =
      Scenario.of("../docs/samples/own-heuristic/writeback.conf").set("order=names");

  /** Linux reserves nothing for a fault until its page is locked. */
  @ParameterizedTest
  @CsvSource({
    "do_swap_page, MAPPED, 0, 1",
    "swapin_readahead, MAPPED, 1, 1",
    "read_swap_cache_async, MAPPED, 1, 1",
    "swap_read_folio, LOCKED, 1, 0",
    "pte_offset_map_lock, LOCKED, 1, 0"
  })
  void aSecondFaultWaitsOnlyForALockedPage(String point, PageState state, int a, int b) {
    for (String machine : new String[] {"machine.cpus=2", "machine.cpus=1", "readahead=cluster"}) {
      try (SteppedMachine stepped = ONE_PAGE.set(machine).checkedAlways().start()) {
        stepped.runUntil("p.a", point).hold("p.a").runOthers();
        assertThat(stepped.page("p.v", 0)).as(machine).isEqualTo(state);
        RunAssert run = stepped.finish().keepsInvariants();
        run.counter("pswpin").isOne();
        run.counter("pgmajfault").isEqualTo(a + b);
        run.majorFaults("p.a").isEqualTo(a);
        run.majorFaults("p.b").isEqualTo(b);
      }
    }
  }

  @Test
  void anOvertakenFaultIsMinorIfItsSlotHasBeenFreed() {
    try (SteppedMachine machine = ONE_PAGE.set("processes.p.tasks.b.write=true").start()) {
      machine.runUntil("p.a", "swapin_readahead").hold("p.a").runOthers();
      machine.finish().keepsInvariants().majorFaults("p.a").isZero();
    }
  }

  @Test
  void anOvertakenFaultStillSpendsTheHits() {
    Scenario sameRegion =
        ONE_PAGE.set("readahead=cluster").set("processes.p.vmas.v.pages=8").set("swap.s.size=4MiB");
    try (SteppedMachine machine = sameRegion.start()) {
      machine.runUntil("p.a", "swapin_readahead").hold("p.a").runOthers();
      int earned = machine.hits("p.a");
      assertThat(earned).isPositive();
      machine.release("p.a").runUntil("p.a", "read_swap_cache_async");
      assertThat(machine.hits("p.a")).isZero();
      machine.finish().keepsInvariants().hits("p.b", "p.a").isEqualTo(earned);
    }
  }

  /** A write frees the slot, and a read leaves the page in the swap cache. */
  @ParameterizedTest
  @CsvSource({
    "cluster, p.a, p.b, true",
    "cluster, p.b, p.a, true",
    "vma, p.a, p.b, true",
    "cluster, p.a, p.b, false",
    "vma, p.b, p.a, false"
  })
  void aFaultThatIsOvertakenBeforeItsLookupMissesIfItsSlotWasFreed(
      String readahead, String held, String other, boolean write) {
    Scenario threePages =
        ONE_PAGE
            .set("kernel=\"6.12\"")
            .set("readahead=" + readahead)
            .set("processes.p.vmas.v.pages=3")
            .set("processes.p.tasks.a.write=" + write)
            .set("processes.p.tasks.b.write=" + write);
    try (SteppedMachine machine = threePages.checkedAlways().start()) {
      machine.runUntil(held, "do_swap_page").hold(held).runOthers();
      assertThat(machine.hits(held)).isEqualTo(2);
      RunAssert run = machine.finish().keepsInvariants();
      run.hits(other, held).isEqualTo(write ? 2 : 0);
      run.majorFaults(held).isZero();
      run.counter("pgfault").isEqualTo(4);
      assertThat(machine.interleaving()).containsOnlyOnce("swapin_readahead");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "vma"})
  void aHitIsCountedBeforeItsPageIsMapped(String readahead) {
    try (SteppedMachine machine = TWO_READERS.set("readahead=" + readahead).start()) {
      machine.runUntil("p.rnd", "do_swap_page").hold("p.rnd");
      machine.runUntil("p.seq", "do_swap_page", 10);
      assertThat(machine.page("p.s", 9)).isEqualTo(PageState.SWAP_CACHE);
      int before = machine.hits("p.seq");
      machine.runUntil("p.seq", "pte_offset_map_lock").hold("p.seq").runOthers();
      assertThat(machine.hits("p.seq")).isEqualTo(before + 1);
      machine.finish().keepsInvariants();
    }
  }

  @Test
  void aPageGoesThroughItsStates() {
    try (SteppedMachine machine = WRITEBACK.start()) {
      assertThat(machine.page("a.v", 0)).isEqualTo(PageState.UNTOUCHED);
      machine.runUntil("a.t", "do_anonymous_page", 2);
      assertThat(machine.page("a.v", 0)).isEqualTo(PageState.MAPPED);
      machine.runUntil("a.t", "zswap_store");
      assertThat(machine.page("a.v", 0)).isEqualTo(PageState.LOCKED);
      machine.runUntil("b.t", "zswap_writeback_entry").hold("b.t");
      machine.runUntil("a.t", "do_swap_page").hold("a.t");
      assertThat(machine.page("a.v", 0)).isEqualTo(PageState.ZSWAP);
      machine.release("b.t").runUntil("b.t", "zswap_writeback_entry");
      assertThat(machine.page("a.v", 0)).isEqualTo(PageState.WRITEBACK);
      assertThat(machine.counter("zswpwb")).isOne();
    }
    try (SteppedMachine machine = ONE_PAGE.start()) {
      assertThat(machine.page("p.v", 0)).isEqualTo(PageState.SWAP);
      assertThat(machine.counter("pswpout")).as("the setup phase does not count").isZero();
    }
  }

  @Test
  void pausesChangeNoEvent() {
    String hash;
    try (SteppedMachine free = TWO_READERS.start()) {
      hash = free.finish().eventHash().actual();
    }
    try (SteppedMachine paused = TWO_READERS.withFastDelivery().start()) {
      paused.runUntil("p.seq", "swapin_readahead").hold("p.seq").release("p.seq");
      paused.runUntil("p.rnd", "swap_read_folio").runUntil("p.seq", "do_swap_page", 5);
      RunAssert run = paused.finish();
      run.eventHash().isEqualTo(hash);
      run.nanos("p.seq").isEqualTo(assertThatRun(TWO_READERS).nanos("p.seq").actual());
    }
  }

  @Test
  void kswapdAndTheZswapWorkerCanBeHeld() {
    Scenario full =
        Scenario.text(
            """
            machine { cpus = 2, memory = 4MiB }
            devices.d.model = nvme
            swap.s { device = d, size = 16MiB }
            zswap.max-pool-percent = 2
            processes.p {
              vmas.v.pages = 1500
              tasks.t { vma = v, pattern = sequential, write = true, start = 1us }
            }
            """);
    try (SteppedMachine machine = full.start()) {
      machine.runUntil("kswapd", "zswap_store").hold("kswapd");
      machine.runUntil("p.t", "zswap_store").release("kswapd");
      machine.runUntil("zswap-shrink", "zswap_writeback_entry").hold("zswap-shrink");
      machine.runUntil("p.t", "do_anonymous_page").finish().keepsInvariants();
      machine.assertOrder("p.t/zswap_store", "kswapd/zswap_store");
    }
  }

  @Test
  void oneThreadOfKswapdContinuesWhileAnotherIsHeld() {
    Scenario full =
        Scenario.text(
            """
            machine { cpus = 3, memory = 4MiB }
            patches.kswapd-threads = 2
            devices.d.model = nvme
            swap.s { device = d, size = 16MiB }
            zswap.max-pool-percent = 20
            processes.p {
              vmas.v.pages = 1500
              tasks.t { vma = v, pattern = sequential, write = true, start = 1us }
            }
            """);
    try (SteppedMachine machine = full.start()) {
      machine.runUntil("kswapd-1", "zswap_store").hold("kswapd-1");
      machine.runUntil("kswapd", "zswap_store").finish().keepsInvariants();
      machine.assertOrder("kswapd/zswap_store", "kswapd-1/zswap_store");
    }
  }

  @Test
  void eventsGoToAProbeOfAkka() {
    ActorTestKit kit = ActorTestKit.create();
    try (SteppedMachine machine = ONE_PAGE.start()) {
      TestProbe<Event> probe = kit.createTestProbe();
      machine.sendEventsTo(probe.ref()).runUntil("p.a", "do_swap_page").hold("p.a").finish();
      assertThat(probe.receiveSeveralMessages(machine.events().size()))
          .isEqualTo(machine.events())
          .first()
          .isEqualTo(new Event(200, "p.a", "do_swap_page", false, "page 0, slot 0:1"));
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void aWrongOrderFailsWithAColumnForEachThread() {
    try (SteppedMachine machine = ONE_PAGE.start()) {
      machine.runUntil("p.a", "swapin_readahead").hold("p.a");
      machine.runUntil("p.b", "swap_read_folio").finish();
      assertThatThrownBy(() -> machine.assertOrder("p.a/swapin_readahead", "p.b/do_swap_page"))
          .isInstanceOf(AssertionError.class)
          .hasMessageStartingWith(
              """
              p.b/do_swap_page did not happen after p.a/swapin_readahead
              time (us) | p.a                                  | p.b
                  0.200 | do_swap_page: page 0, slot 0:1       |
                  0.200 |                                      | do_swap_page: page 0, slot 0:1
                  0.200 | HELD before swapin_readahead: 4 hits |
                  0.200 |                                      | swapin_readahead: 4 hits
              """);
    }
  }

  @Test
  void aPointThatIsNotReachedFailsWithTheReason() {
    try (SteppedMachine machine = ONE_PAGE.start()) {
      machine.runUntil("p.a", "swap_read_folio").hold("p.a");
      assertThatThrownBy(() -> machine.runUntil("p.b", "pte_offset_map_lock"))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("p.b did not reach pte_offset_map_lock")
          .hasMessageContaining("while these are held: p.a\ntime (us)");
      machine.release("p.a");
      assertThatThrownBy(() -> machine.runUntil("p.a", "pte_offset_map_lock", 2))
          .hasMessageContaining("only 1 of 2 times, because the run has ended");
      machine.finish().keepsInvariants();
    }
  }

  @Test
  void aBackgroundTaskDoesNotKeepAHoldGoingForEver() {
    Scenario busy =
        ONE_PAGE.set(
            "processes.q = { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential,"
                + " sleep = 100ms, background = true } }");
    try (SteppedMachine machine = busy.start()) {
      machine.runUntil("p.a", "do_swap_page").hold("p.a").runOthers();
      assertThat(machine.now()).isBetween(900_000_000L, 1_000_001_000L);
    }
    assertThatRun(busy.withSchedule("p.a/do_swap_page"))
        .nanos("p.a")
        .isBetween(900_000_000L, 1_001_000_000L);
  }

  @Test
  void misuseIsNamed() {
    SteppedMachine machine = ONE_PAGE.start();
    assertThatThrownBy(() -> machine.runUntil("p.c", "do_swap_page"))
        .hasMessage("there is no p.c; the choices are p.a, p.b, kswapd");
    assertThatThrownBy(() -> machine.runUntil("p.a", "Lookup"))
        .hasMessageContaining("do_swap_page, swapin_readahead");
    assertThatThrownBy(() -> machine.hold("p.a")).hasMessageContaining("p.a is not at a point");
    assertThatThrownBy(() -> machine.release("p.a")).hasMessage("p.a is not held");
    assertThatThrownBy(() -> machine.page("p.v", 1)).hasMessageContaining("pages 0 to 0, not 1");
    machine.runUntil("p.a", "do_swap_page").hold("p.a");
    assertThatThrownBy(() -> machine.runUntil("p.a", "do_swap_page")).hasMessageContaining("held");
    machine.close();
    assertThatThrownBy(machine::runOthers).hasMessage("the machine is closed");
    assertThatThrownBy(() -> ONE_PAGE.set("interleaving=parallel").start())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("fifo or shuffled");
  }
}
