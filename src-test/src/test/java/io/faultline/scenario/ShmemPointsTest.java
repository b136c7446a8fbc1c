package io.faultline.scenario;

import static io.faultline.scenario.StoredScheduleTest.MIXED;
import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.testkit.Event;
import io.faultline.testkit.Exploration;
import io.faultline.testkit.Outcome;
import io.faultline.testkit.PageState;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds in faults on tmpfs. The expectations follow {@code shmem_swapin_folio} in mm/shmem.c. */
class ShmemPointsTest {

  private static final Scenario ONE_PAGE =
      Scenario.text(
          """
          kernel = "7.3.8", machine.cpus = 2
          devices.d.model = nvme
          swap.s { device = d, size = 4MiB }
          objects.o.pages = 1
          processes.a.tasks.t { object = o, access = map, pattern = sequential }
          processes.b.tasks.t { object = o, access = map, pattern = sequential, start = 1ms }
          """);

  private static Scenario accessedBy(String access, boolean write) {
    return ONE_PAGE
        .set("processes.a.tasks.t.access=" + access)
        .set("processes.a.tasks.t.write=" + write);
  }

  private static List<Event> events(Scenario scenario, String thread) {
    try (SteppedMachine machine = scenario.start()) {
      machine.finish().keepsInvariants();
      return machine.events().stream().filter(event -> event.thread().equals(thread)).toList();
    }
  }

  @ParameterizedTest
  @CsvSource({"map, false", "map, true", "file, false", "file, true"})
  void faultsAndSystemCallsPassTheSamePoints(String access, boolean write) {
    assertThat(events(accessedBy(access, write), "a.t"))
        .extracting(Event::point)
        .containsExactly(
            "do_swap_page",
            "swapin_readahead",
            "read_swap_cache_async",
            "swap_read_folio",
            "pte_offset_map_lock");
  }

  @ParameterizedTest
  @CsvSource({"map, false, 1", "map, true, 1", "file, false, 0", "file, true, 1"})
  void aHoleHasAPointExceptInRead(String access, boolean write, int points) {
    assertThat(events(accessedBy(access, write).set("objects.o.populate=false"), "a.t"))
        .hasSize(points)
        .allMatch(event -> event.point().equals("do_anonymous_page"));
  }

  @ParameterizedTest
  @CsvSource({
    "do_swap_page, MAPPED",
    "swapin_readahead, MAPPED",
    "atomic_set, MAPPED",
    "read_swap_cache_async, MAPPED",
    "swap_read_folio, LOCKED",
    "pte_offset_map_lock, LOCKED"
  })
  void aSecondFaultOvertakesUntilThePageIsLocked(String point, PageState meanwhile) {
    try (SteppedMachine machine = ONE_PAGE.checkedAlways().start()) {
      machine.runUntil("a.t", point).hold("a.t").runOthers();
      assertThat(machine.page("o", 0)).isEqualTo(meanwhile);
      machine.finish().keepsInvariants().counter("pswpin").isOne();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "6.16, do_swap_page, 1",
    "6.16, swapin_readahead, 1",
    "6.17, do_swap_page, 0",
    "6.17, swapin_readahead, 0"
  })
  void anOvertakenMissIsMajorOnlyInOlderKernels(String kernel, String point, long major) {
    RunAssert run = assertThatRun(ONE_PAGE.set("kernel=" + kernel).withSchedule("a.t/" + point));
    run.majorFaults("a.t").isEqualTo(major);
    run.counter("pgmajfault").isEqualTo(1 + major);
    run.windows("a.t").hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"6.12, 1, 1", "6.14, 0, 1", "6.18, 0, 0", "7.3, 0, 0"})
  void aStaleEntryOnZramGetsAWindowOnlyIfTmpfsReadsAheadThere(
      String kernel, int windows, long major) {
    Scenario zram = ONE_PAGE.set("kernel=" + kernel).set("devices.d.model=zram");
    RunAssert run = assertThatRun(zram.withSchedule("a.t/do_swap_page")).keepsInvariants();
    run.windows("a.t").hasSize(windows);
    run.majorFaults("a.t").isEqualTo(major);
  }

  @ParameterizedTest
  @CsvSource({
    "6.18, anon-reads-skip-cache, false",
    "6.18, synchronous-reads-skip-cache, true",
    "7.3, synchronous-reads-are-single, false",
    "7.3, synchronous-reads-skip-readahead, true",
    "7.3, tmpfs-synchronous-reads, true"
  })
  void tmpfsOnZramIgnoresTheRulesOfAnonymousPages(String kernel, String disabled, boolean window) {
    Scenario zram =
        ONE_PAGE
            .set("kernel=" + kernel)
            .set("devices.d.model=zram")
            .set("rules." + disabled + "=false");
    assertThatRun(zram.withSchedule("a.t/do_swap_page"))
        .keepsInvariants()
        .windows("a.t")
        .hasSize(window ? 1 : 0);
  }

  @Test
  void readaheadByIndexWaitsForTheRestOfASplitWindow() {
    Scenario scan =
        ONE_PAGE
            .set("objects.o.pages=64")
            .set("processes.b.tasks.t.start=10s")
            .set("patches.shmem-index-readahead=true");
    assertThat(pagesPerRead(scan)).startsWith(7, 8);
    assertThat(pagesPerRead(scan.withSchedule("a.t/folio_put/7"))).startsWith(7, 1, 7);
  }

  private static List<Integer> pagesPerRead(Scenario scenario) {
    return events(scenario, "a.t").stream()
        .filter(event -> event.point().equals("swap_read_folio"))
        .map(event -> event.slots().size())
        .toList();
  }

  @Test
  void aThreadWithPrivateMemoryNeedsThePrefix() {
    assertThat(events(MIXED.withSchedule("p.both/shmem:do_swap_page/3"), "p.both"))
        .filteredOn(Event::held)
        .extracting(event -> event.point() + " " + event.vma().orElseThrow())
        .containsExactly("shmem:do_swap_page o");
    try (SteppedMachine machine = MIXED.start()) {
      machine.runUntil("p.both", "shmem:swapin_readahead");
      assertThatThrownBy(() -> machine.runUntil("p.both", "atomic_set"))
          .hasMessageContaining("for its faults on tmpfs, write shmem:atomic_set");
      machine.assertOrder("p.shared/shmem:do_swap_page", "p.both/do_swap_page");
    }
    assertThatThrownBy(() -> assertThatRun(MIXED.withSchedule("p.both/atomic_set")))
        .hasMessageEndingWith("write shmem:atomic_set");
  }

  @Test
  void anyOtherThreadMayOmitIt() {
    assertThatRun(ONE_PAGE.withSchedule("a.t/shmem:swapin_readahead"))
        .hasTheEventsOf(ONE_PAGE.withSchedule("a.t/swapin_readahead"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shmem:", "shmem:zswap_store", "shmem:atomic_long_set"})
  void aPointThatTmpfsLacksIsRefused(String point) {
    assertThatThrownBy(() -> assertThatRun(ONE_PAGE.withSchedule("a.t/" + point)))
        .hasMessageContaining("but it must be shmem:do_anonymous_page, shmem:do_swap_page");
  }

  @Tag("integration")
  @Test
  void eachOutcomeOfASearchInBothKindsOfMemoryReplays() {
    Exploration found = MIXED.explore(1).assertNoFailure();
    assertThat(found.outcomes()).anyMatch(each -> each.schedule().startsWith("v2:p.both/shmem:"));
    for (Outcome outcome : found.outcomes()) {
      RunAssert run = assertThatRun(MIXED.withSchedule(outcome.schedule()));
      run.majorFaults("p.both").isEqualTo(outcome.majorFaults("p.both"));
      run.counter("swap_ra_hit").isEqualTo(outcome.counter("swap_ra_hit"));
    }
  }
}
