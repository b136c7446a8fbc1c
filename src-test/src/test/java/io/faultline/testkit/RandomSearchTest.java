package io.faultline.testkit;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import io.faultline.config.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RandomSearchTest {

  private static Scenario scans(int pages) {
    return Scenario.text(
        """
        readahead = cluster
        devices.d.model = nvme
        swap.s { device = d, size = 8MiB }
        processes.p {
          vmas { a.pages = %d, b.pages = %d }
          tasks.a { vma = a, pattern = sequential }
          tasks.b { vma = b, pattern = sequential }
        }
        """
            .formatted(pages, pages));
  }

  private static final Scenario SCANS = scans(24);

  private static List<Event> holds(RunAssert run) {
    return run.events().stream().filter(Event::held).toList();
  }

  /** Fails if both threads have waited with a window that they had chosen. */
  private static void oneWindowAtATime(RunAssert run) {
    assertThat(
            holds(run).stream()
                .filter(event -> event.point().equals("read_swap_cache_async"))
                .map(Event::thread)
                .distinct())
        .as("threads with an open window")
        .hasSizeLessThan(2);
  }

  private static String scheduleIn(Throwable failure) {
    Matcher line = Pattern.compile("withSchedule\\(\"(.*)\"\\)").matcher(failure.getMessage());
    assertThat(line.find()).as(failure.getMessage()).isTrue();
    return line.group(1);
  }

  private static List<Trigger> plan(String... holds) {
    return Stream.of(holds)
        .map(hold -> Trigger.at(point -> point.hold().toString().equals(hold), 0))
        .toList();
  }

  private static Trial shrunk(Trials trials, boolean simplify, String... holds) {
    Trial found = trials.runPlan(plan(holds));
    assertThat(found.schedule().holds()).hasSameSizeAs(holds);
    assertThat(found.failed()).isTrue();
    Shrinker shrinker = new Shrinker(trials, found, found::failsLike);
    return simplify ? shrinker.simplify() : shrinker.shrink();
  }

  @Test
  @Tag("integration")
  void aFailureIsShrunkAndItsLineReplaysIt() {
    Scenario large = scans(500);
    Throwable failure =
        catchThrowable(() -> large.exploreRandomly(4, 2000, RandomSearchTest::oneWindowAtATime));

    assertThat(failure)
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageStartingWith("[threads with an open window]")
        .hasMessageContaining("The random search with seed 1 made")
        .hasMessageContaining("The shrunk schedule has 2, and needs each.");
    String schedule = scheduleIn(failure);
    assertThat(schedule.replaceFirst("^v2:", "").split(" ", -1))
        .containsExactlyInAnyOrder("p.a/read_swap_cache_async/1", "p.b/read_swap_cache_async/1");
    assertThatThrownBy(() -> oneWindowAtATime(assertThatRun(large.withSchedule(schedule))))
        .hasMessageContaining("threads with an open window");
  }

  /** The holds of each run that the property sees, and then the result. */
  private static List<String> transcript(
      int cores, int runs, long seed, Consumer<RunAssert> property) {
    List<String> seen = new ArrayList<>();
    Consumer<RunAssert> noting = run -> seen.add(holds(run).toString());
    try {
      Exploration found =
          SCANS.search(
              noting.andThen(property),
              cores,
              trials -> new RandomSearch(trials, 3, runs, seed).verify());
      seen.add(found + " " + found.outcomes());
    } catch (AssertionError failure) {
      seen.add(failure.getMessage());
    }
    return seen;
  }

  @Test
  @Tag("integration")
  void theSeedDecidesTheResultAndTheNumberOfCoresDoesNot() {
    List<String> passing = transcript(1, 150, 1, run -> {});
    assertThat(passing).hasSize(151);
    assertThat(transcript(5, 150, 1, run -> {})).isEqualTo(passing);
    assertThat(transcript(5, 150, 2, run -> {}).subList(0, 150))
        .isNotEqualTo(passing.subList(0, 150));

    List<String> failing = transcript(1, 2000, 1, RandomSearchTest::oneWindowAtATime);
    assertThat(failing).last().asString().contains("The shrunk schedule has 2");
    assertThat(transcript(5, 2000, 1, RandomSearchTest::oneWindowAtATime)).isEqualTo(failing);
  }

  @Test
  void aSampleSaysHowMuchItHasTriedAndIsNeverComplete() {
    Exploration sample =
        SCANS.exploreRandomly(2, 40, 7, run -> assertThat(holds(run)).hasSizeLessThan(3));

    assertThat(sample.runs()).isEqualTo(40);
    assertThat(sample.isComplete()).isFalse();
    assertThat(sample.toString())
        .containsPattern(
            "seed 7 made 40 runs with up to 2 holds: \\d+ distinct schedules, and \\d+ to \\d+ points")
        .containsPattern("at least [0-9.]+ % with 1 hold, 1 in [0-9,]+ with 2 holds");
    assertThatThrownBy(sample::assertNoFailure).hasMessageStartingWith("The search is incomplete.");
  }

  @Test
  void aSearchForOneHoldEndsOnceItHasTriedEach() {
    Scenario tiny = scans(2);
    Set<List<Event>> all = new HashSet<>();
    Set<List<Event>> sampled = new HashSet<>();
    tiny.explore(1, run -> all.add(holds(run)));
    Exploration sample = tiny.exploreRandomly(1, 100_000, run -> sampled.add(holds(run)));

    assertThat(sampled).isEqualTo(all);
    assertThat(sample.runs()).isLessThan(100);
    assertThat(sample.toString()).contains("at least 100 % with 1 hold.");
  }

  @Test
  @Tag("integration")
  void eachScheduleHasExactlyOneSetOfPositions() {
    scans(2)
        .search(
            run -> {},
            trials -> {
              List<Schedule> all = new ArrayList<>();
              List<Schedule> singles =
                  trials.run(Schedule.NONE).machine().furtherHolds().stream()
                      .map(Schedule.NONE::and)
                      .toList();
              for (Trial single : trials.run(singles)) {
                single
                    .machine()
                    .furtherHolds()
                    .forEach(next -> all.add(single.schedule().and(next)));
              }
              List<List<Trigger>> pairs = new ArrayList<>();
              for (int second = 1; second < 2 * singles.size(); second++) {
                for (int first = 0; first < second; first++) {
                  pairs.add(
                      List.of(Trigger.at(point -> true, first), Trigger.at(point -> true, second)));
                }
              }
              List<Schedule> drawn = new ArrayList<>();
              trials.runPlans(pairs).forEach(trial -> drawn.add(trial.schedule()));
              return assertThat(drawn)
                  .filteredOn(schedule -> schedule.holds().size() == 2)
                  .hasSizeGreaterThan(50)
                  .containsExactlyInAnyOrderElementsOf(all);
            });
  }

  @Test
  void theStatedChanceIsHowOftenOneScheduleIsDrawn() {
    int searches = 4000;
    int[] found = new int[4];
    double[] stated = new double[4];
    for (int seed = 0; seed < searches; seed++) {
      UniformPlans plans = new UniformPlans(10, 12, 3, new SplittableRandom(seed));
      for (int holds = 1; holds <= 3; holds++) {
        Set<Integer> wanted = Set.copyOf(List.of(9, 0, 11).subList(0, holds));
        boolean drawn = false;
        for (int run = 0; run < 4 * holds * holds; run++) {
          drawn |= plans.draw(holds).stream().map(Trigger::skips).allMatch(wanted::contains);
        }
        found[holds] += drawn ? 1 : 0;
        stated[holds] = plans.chance(holds);
      }
    }
    for (int holds = 1; holds <= 3; holds++) {
      assertThat((double) found[holds] / searches).isCloseTo(stated[holds], within(0.025));
    }
  }

  @Test
  @Tag("integration")
  void aRunWithDrawnHoldsIsTheRunOfItsSchedule() {
    Scenario writeback = Scenario.of("../docs/samples/own-heuristic/writeback.conf");
    for (Scenario scenario : List.of(SCANS, SCANS.set("readahead=vma"), writeback)) {
      scenario.search(
          run -> {},
          trials -> {
            Tactics tactics =
                new Tactics(trials.runPlan(List.of()).chooser().points(), new SplittableRandom(1));
            for (int run = 0; run < 40; run++) {
              Trial drawn = trials.runPlan(tactics.draw(4));
              tactics.learn(drawn.chooser());
              Trial replayed = trials.run(drawn.schedule());
              assertThat(drawn.schedule().holds()).hasSizeLessThanOrEqualTo(4);
              assertThat(replayed.fits()).isTrue();
              assertThat(replayed.machine().steps()).isEqualTo(drawn.machine().steps());
            }
            return tactics;
          });
    }
  }

  @Test
  void holdsAreAddedAfterThoseOfTheScenario() {
    SCANS
        .withSchedule("p.b/do_swap_page/5")
        .exploreRandomly(
            2,
            30,
            run -> {
              assertThat(holds(run)).hasSizeBetween(1, 3);
              assertThat(holds(run).get(0).page()).hasValue(4);
            });
  }

  @Test
  void shrinkingKeepsTheFailureEvenIfAnotherNeedsFewerHolds() {
    Consumer<RunAssert> twoRules =
        run -> {
          oneWindowAtATime(run);
          assertThat(holds(run)).as("another rule").isEmpty();
        };
    Trial shrunk =
        SCANS.search(
            twoRules,
            trials ->
                shrunk(
                    trials,
                    false,
                    "p.a/read_swap_cache_async/1",
                    "p.b/read_swap_cache_async/2",
                    "p.a/do_swap_page/9"));

    assertThat(shrunk.schedule())
        .hasToString("v2:p.a/read_swap_cache_async/1 p.b/read_swap_cache_async/2");
  }

  @Test
  void shrinkingFindsAHoldAgainWhoseNumberHasChanged() {
    String early = "p.a/do_swap_page/1";
    List<Point> plain = SCANS.search(run -> {}, t -> t.runPlan(List.of()).chooser().points());
    List<Point> alone = SCANS.search(run -> {}, t -> t.runPlan(plan(early)).chooser().points());
    Point late =
        alone.stream()
            .filter(point -> point.hold().toString().startsWith("p.b/swapin_readahead/"))
            .filter(
                point ->
                    plain.stream()
                        .anyMatch(
                            it -> it.hasSiteAndPageOf(point) && !it.hold().equals(point.hold())))
            .findFirst()
            .orElseThrow();
    int page = Objects.requireNonNull(late.arrival().page()).index();
    Consumer<RunAssert> notOnThatPage =
        run ->
            assertThat(holds(run))
                .noneMatch(
                    event ->
                        event.thread().equals("p.b")
                            && event.point().equals("swapin_readahead")
                            && event.page().orElse(-1) == page);

    Trial shrunk =
        SCANS.search(notOnThatPage, trials -> shrunk(trials, false, early, late.hold().toString()));

    assertThat(shrunk.schedule().holds()).singleElement().isNotEqualTo(late.hold());
  }

  @Test
  void shrinkingPrefersAnEarlyHoldThatSplitsNoStep() {
    Trial shrunk =
        SCANS.search(
            run -> assertThat(holds(run)).isEmpty(),
            trials -> shrunk(trials, true, "p.a/atomic_set/3"));

    assertThat(shrunk.schedule()).hasToString("v2:p.a/swapin_readahead/1");
  }

  @Test
  @Tag("integration")
  void aShorterScheduleIsPreferredToOneThatNeedsEachHold() {
    // Shrinking only removes holds and moves them earlier, so it cannot get from four to the one.
    Consumer<RunAssert> fourOrALateOne =
        run -> {
          List<Event> holds = holds(run);
          boolean late = holds.size() == 1 && holds.get(0).page().orElse(0) == 23;
          boolean early = holds.stream().allMatch(hold -> hold.page().orElse(0) < 23);
          assertThat(late || (early && holds.size() == 4)).isFalse();
        };

    assertThatThrownBy(() -> SCANS.set("order=names").exploreRandomly(4, 500, 2, fourOrALateOne))
        .hasMessageContaining("The last run failed with 4 holds. The shrunk schedule has 1,");
  }

  @Test
  void aSampleSaysWhenBackgroundTasksHaveMadeItSlow() {
    Scenario endless = scans(4).set("processes.p.tasks.b={ background = true, think = 50ms }");

    assertThat(endless.exploreRandomly(2, 20, run -> {}).toString())
        .containsPattern("Background tasks ran for a whole second in \\d+ runs");
  }

  @Test
  @Tag("integration")
  void theGuideShowsWhatASamplePrints() throws IOException {
    Scenario large =
        Scenario.of("../docs/samples/own-heuristic/two-readers.conf")
            .set("swap.s.size=16MiB")
            .set("processes.p.vmas.s.pages=1000")
            .set("readahead.scope=task");
    Exploration sample =
        large.exploreRandomly(2, 300, run -> run.windows("p.rnd").doesNotContainKeys(4, 8));

    assertThat(Files.readString(Path.of("../docs/java-tests.md")).contains(sample.toString()))
        .as("the guide has %s", sample)
        .isTrue();
  }

  @Test
  void aFailureThatDoesNotRepeatIsReportedAsSuch() {
    int[] calls = {0};
    assertThatThrownBy(
            () -> SCANS.exploreRandomly(2, 20, run -> assertThat(++calls[0]).isNotEqualTo(5)))
        .hasMessageContaining("but not when it was repeated");
  }

  @Test
  void aSearchThatCanHoldNoThreadFails() {
    Scenario resident = SCANS.set("push-out=false");
    assertThatThrownBy(() -> resident.exploreRandomly(2, 20, run -> {}))
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageContaining("No thread could be held");
    assertThatThrownBy(() -> SCANS.exploreRandomly(0, 20, run -> {}))
        .hasMessage("holds must be from 1 to 100 and runs at least 2, not 0 and 20");
  }
}
