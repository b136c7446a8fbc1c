package io.faultline.scenario;

import static io.faultline.scenario.SteppedMachineTest.ONE_PAGE;
import static io.faultline.scenario.SteppedMachineTest.WRITEBACK;
import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.app.Main;
import io.faultline.app.Typed;
import io.faultline.config.ConfigError;
import io.faultline.testkit.Exploration;
import io.faultline.testkit.Outcome;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search over schedules, and the replay of what it finds. */
class ExplorationTest {

  private static final String NO_RECHECK = "patches.zswap-skip-recheck=true";
  private static final String CORRUPTS = "b.t/zswap_writeback_entry/1 a.t/do_swap_page/3";

  @Test
  void twoFaultsOnOnePageHaveThreeOutcomesAndEachReplays() {
    Exploration found = ONE_PAGE.explore(2).assertNoFailure();
    assertThat(found.outcomes())
        .extracting(each -> each.majorFaults("p.a"), each -> each.majorFaults("p.b"))
        .containsExactlyInAnyOrder(tuple(1L, 0L), tuple(0L, 1L), tuple(1L, 1L));
    for (Outcome outcome : found.outcomes()) {
      assertThat(outcome.schedule()).as("the fewest holds").doesNotContain(" ");
      RunAssert run = assertThatRun(ONE_PAGE.withSchedule(outcome.schedule())).repeats();
      run.majorFaults("p.a").isEqualTo(outcome.majorFaults("p.a"));
      run.majorFaults("p.b").isEqualTo(outcome.majorFaults("p.b"));
    }
  }

  @Test
  void oneHoldIsTriedAtEveryPoint() {
    try (SteppedMachine machine = ONE_PAGE.start()) {
      machine.finish();
      int schedules = 1 + machine.events().size() + 1; // The miss also passes atomic_long_set.
      assertThat(ONE_PAGE.explore(1).runs()).isEqualTo(schedules);
      assertThat(ONE_PAGE.explore(1, schedules).isComplete()).isTrue();
      assertThat(ONE_PAGE.explore(1, schedules - 1).isComplete()).isFalse();
    }
    assertThat(ONE_PAGE.explore(0).runs()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aSearchThatCouldHoldNoThreadIsIncomplete(int holds) {
    Exploration found =
        Scenario.text(
                """
                devices.d.model = nvme
                swap.s { device = d, size = 4MiB }
                files.f { device = d, size = 16KiB }
                processes.p.tasks.t { file = f, pattern = sequential, copies = 2 }
                """)
            .explore(holds);
    String why = "No thread could be held, because none reached a preemption point.";
    assertThat(found.isComplete()).isFalse();
    assertThat(found.toString()).contains("The search is incomplete.", why);
    assertThatThrownBy(found::assertNoFailure).hasMessageContaining(why);
  }

  @Test
  void anIncompleteSearchIsNoProof() {
    assertThatThrownBy(() -> ONE_PAGE.explore(2, 3).assertNoFailure())
        .hasMessageStartingWith("no failure in 3 runs, but the search is incomplete")
        .hasMessageEndingWith("use exploreRandomly.");
  }

  @Tag("integration")
  @Test
  void theSearchFindsTheZswapCorruptionWithoutTheRecheck() {
    String schedule = "v2:b.t/zswap_writeback_entry/3 a.t/do_swap_page/3";
    Exploration found = WRITEBACK.set(NO_RECHECK).explore(2);
    assertThat(found.failure().orElseThrow().schedule()).isEqualTo(schedule);
    assertThatThrownBy(found::assertNoFailure)
        .hasMessageStartingWith("page 1 of a.v came back from slot 0:2 with other content at")
        .hasMessageContaining("| HELD before zswap_writeback_entry: slot 0:2")
        .hasMessageEndingWith("Replay it with schedule = \"" + schedule + "\".");
  }

  @Tag("integration")
  @Test
  void theSearchFindsNoneWithTheRecheck() {
    assertThat(WRITEBACK.explore(2).assertNoFailure().runs()).isGreaterThan(1000);
  }

  @Tag("long-checks")
  @Test
  void theSearchFindsTheCorruptionAmongThousandsOfEvents() {
    Scenario large =
        Scenario.of("src/test/resources/cases/writeback-shared.conf").set("order=names");
    Exploration broken = large.set(NO_RECHECK).explore(1);
    assertThat(broken.failure().flatMap(Outcome::failure).orElseThrow()).contains("other content");
    assertThat(large.explore(1, 2 * broken.runs()).failure()).isEmpty();
  }

  @Test
  void aReplayShowsTheSameFailure() {
    assertThatThrownBy(
            () -> assertThatRun(WRITEBACK.set(NO_RECHECK).withSchedule(CORRUPTS)).keepsInvariants())
        .hasMessageStartingWith("page 0 of a.v came back from slot 0:1")
        .hasMessageContaining("time (us) | a.t");
    assertThatRun(WRITEBACK.set(NO_RECHECK)).keepsInvariants();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"fast", "akka"})
  void runReplaysTheScheduleInANewJvm(String delivery) throws IOException, InterruptedException {
    Process run =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "run",
                "../docs/samples/own-heuristic/writeback.conf",
                "--set=" + NO_RECHECK,
                "--set=schedule=" + CORRUPTS,
                "--delivery=" + delivery,
                "--event-hash",
                "--format=json")
            .redirectErrorStream(true)
            .start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(run.waitFor()).isOne();
    assertThat(output)
        .contains(
            assertThatRun(WRITEBACK.set(NO_RECHECK).withSchedule(CORRUPTS)).eventHash().actual())
        .contains("page 0 of a.v came back from slot 0:1", "HELD before do_swap_page")
        .doesNotContain("bug in Faultline");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p.a | schedule must be none, or holds such as v2:p.a/swapin_readahead/3",
        "p.a/do_swap_page/0 | counted from 1",
        "p.a/do_swap_pag | did you mean do_swap_page?",
        "p.c/do_swap_page | names the thread p.c, but the choices are p.a, p.b, kswapd",
        "p.a/do_swap_page/2 | has the hold p.a/do_swap_page/2, but the run ended before p.a got"
      })
  void aScheduleThatDoesNotFitIsRefused(String schedule, String message) {
    assertThatThrownBy(() -> assertThatRun(ONE_PAGE.withSchedule(schedule)))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining(message);
  }

  @Test
  void noneRemovesASchedule() {
    assertThatRun(ONE_PAGE.withSchedule("p.a/do_swap_page").withSchedule("none"))
        .hasTheEventsOf(ONE_PAGE);
  }

  @Test
  void aComparisonWhoseRunsFailDoesNotClaimThatNothingDiffers() {
    Typed compared =
        Typed.typed(
            "compare",
            "../docs/samples/own-heuristic/writeback.conf",
            "--set=schedule=" + CORRUPTS,
            "--vary=patches.zswap-skip-recheck=false,true",
            "--seeds=2");

    assertThat(compared.out()).startsWith("Runs have failed").doesNotContain("is enough");
  }

  @Test
  void holdsMayBeSeparatedByCommasAndLines() {
    assertThatRun(ONE_PAGE.withSchedule(" p.a/do_swap_page,\n p.b/swap_read_folio/1, "))
        .hasTheEventsOf(ONE_PAGE.withSchedule("p.a/do_swap_page/1 p.b/swap_read_folio/1"));
  }
}
