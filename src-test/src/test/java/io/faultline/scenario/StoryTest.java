package io.faultline.scenario;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.faultline.actors.readahead.FaultAwareHeuristic;
import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.app.Typed;
import io.faultline.device.DriveActor;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A failure has the threads that it is about, one clock, and folded runs of routine events. */
@Isolated // One test changes the level of the log.
public class StoryTest {

  static final Scenario TWO =
      Scenario.text(
              """
              order = names
              kernel = "7.3.8", readahead = cluster, machine.initial-readahead = cold
              devices.d.model = nvme
              swap.s { device = d, size = 32MiB }
              processes.p {
                vmas { s.pages = 24, r.pages = 128 }
                tasks.seq { vma = s, pattern = sequential }
                tasks.rnd { vma = r, pattern = random, accesses = 4 }
              }
              """)
          .withFastDelivery();

  static final Scenario LONG =
      TWO.set("processes.p.vmas = { s.pages = 1500, r.pages = 2000 }")
          .set("processes.p.tasks.rnd.accesses=100");

  /** Throws if the random thread gets a wide window. */
  public static final class Checked implements FaultAwareHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int cluster, FaultContext fault) {
      int window = state.window(position, cluster);
      if (fault.task() == 0 && window >= 4) {
        throw new AssertionError("a window of " + window);
      }
      return window;
    }
  }

  /** Throws only where the detection of a collapse probes it, with hits at the first position. */
  public static final class DislikesProbes implements ReadaheadHeuristic {
    @Override
    public ReadaheadState newState(int hits, long position, int window) {
      if (hits > 0 && position == 1) {
        throw new IllegalStateException("probed");
      }
      return new ReadaheadState(hits, position, window);
    }

    @Override
    public int window(ReadaheadState state, long position, int cluster) {
      return state.window(position, cluster);
    }
  }

  private static String failureOf(Runnable test) {
    AssertionError error = catchThrowableOfType(AssertionError.class, test::run);
    return Objects.requireNonNull(error.getMessage());
  }

  private static List<String> table(String story) {
    return story.lines().filter(line -> line.contains(" |")).toList();
  }

  private static int sum(String story, String count) {
    return Pattern.compile(count)
        .matcher(story)
        .results()
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .sum();
  }

  @Test
  void theAwaitedThreadIsShownAlthoughItEndedEarly() {
    try (SteppedMachine machine = TWO.start()) {
      assertThat(failureOf(() -> machine.runUntil("p.rnd", "swapin_readahead", 40)))
          .contains(
              "time (us) | p.rnd                                     | p.seq\n",
              "    0.200 | 3 misses with windows of 1, pages 3 to 73 |\n",
              "  368.761 | pte_offset_map_lock: page 53              |\n",
              "  869.091 |                                           | 7 hits, pages 16 to 22\n");
    }
  }

  @Test
  void anExceptionAndItsTableHaveOneClock() {
    Scenario failing = TWO.decidedBy(Checked.class).withSchedule("p.rnd/do_swap_page/1");
    assertThat(failureOf(() -> assertThatRun(failing)))
        .startsWith("readahead failed at 605.688 us: ")
        .contains(
            "    0.200 | HELD before do_swap_page: page 3, slot 0:4 |\n",
            """
              605.688 | RESUMES do_swap_page: page 3, slot 0:4     |
              605.688 | swapin_readahead: 0 hits                   |
              605.688 | THE RUN FAILS HERE
            """);
  }

  @Test
  void runTellsTheStoryOfAnException() {
    Typed typed =
        Typed.typed(
            "run",
            "../docs/samples/own-heuristic/two-readers.conf",
            "--set=readahead.algorithm=\"" + Checked.class.getName() + "\"",
            "--set=schedule=p.rnd/do_swap_page/1");
    assertThat(typed.exitCode()).isOne();
    assertThat(typed.err())
        .startsWith("faultline: the run failed: " + Checked.class.getName())
        .contains("HELD before do_swap_page", "605.688 | THE RUN FAILS HERE");
  }

  @Test
  void aRequestThatIsNeverAnsweredHasTheUnitOfTheTable() {
    Scenario mute = TWO.withDrive("d", (DriveActor) clock -> Behaviors.ignore());
    assertThat(failureOf(() -> mute.explore(0, run -> {})))
        .contains("at 1.180 us)", "THE RUN FAILS HERE")
        .doesNotContain(" ns");
  }

  @Test
  void theFoldedRowsCountEveryFaultOnce() {
    try (SteppedMachine machine = LONG.start()) {
      machine.runUntil("p.seq", "swapin_readahead", 20).hold("p.seq").runOthers().finish();
      String story = machine.interleaving();
      long windows = machine.events().stream().filter(event -> event.window().isPresent()).count();
      long faults =
          machine.events().stream().filter(event -> event.point().equals("do_swap_page")).count();
      int single = story.split("read_swap_cache_async", -1).length - 1;
      assertThat(sum(story, "(\\d+) (?:miss|with )") + single).isEqualTo(windows);
      assertThat(sum(story, "[|,] +(\\d+) hits?,")).isEqualTo(faults - windows);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 12})
  void thousandsOfEventsOfManyThreadsFitOnAScreen(int copies) {
    Scenario held =
        LONG.set("processes.p.tasks.rnd.copies=" + copies)
            .withSchedule("p.seq/swapin_readahead/20 p.rnd-1/read_swap_cache_async/50");
    String story = failureOf(() -> held.explore(0, run -> run.majorFaults("p.rnd-2").isZero()));
    assertThat(table(story))
        .hasSizeBetween(10, 32)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(110));
    assertThat(String.join("\n", table(story)))
        .contains("p.rnd-2", "HELD before swapin_readahead", "RESUMES read_swap_cache_async");
    assertThat(story.contains("10 other threads")).isEqualTo(copies == 12);
  }

  @Test
  void ofManyHoldsTheFirstAndTheLastAreTold() {
    String schedule =
        IntStream.rangeClosed(1, 20)
            .mapToObj(n -> "p.seq/swapin_readahead/" + n + " p.rnd/swapin_readahead/" + n)
            .collect(Collectors.joining(" "));
    String story =
        failureOf(
            () -> LONG.withSchedule(schedule).explore(0, run -> run.counter("pswpin").isZero()));
    assertThat(story.split("HELD", -1)).hasSize(1 + 6);
    assertThat(sum(story, "(\\d+) hold")).isEqualTo(34);
  }

  @Test
  void theReplayOfAFailureWithoutHoldsHasTheClockOfItsTable() {
    Scenario throwing =
        TWO.withDrive(
            "d",
            Behaviors.receiveMessage(
                (DriveActor.Request request) -> {
                  throw new IllegalStateException("broken");
                }));

    assertThatThrownBy(() -> assertThatRun(throwing.withSchedule("")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("a read of page 4 at 1.180 us", "No thread has reached a point")
        .hasMessageNotContaining("virtual time");
  }

  @Test
  void searchesAndReplaysLogNothing() {
    Scenario probed = TWO.decidedBy(DislikesProbes.class);
    Scenario throwing =
        TWO.withDrive(
            "d",
            Behaviors.receiveMessage(
                (DriveActor.Request request) -> {
                  throw new IllegalStateException("broken");
                }));
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    root.addAppender(log);
    Level before = root.getLevel();
    try {
      assertThatRun(probed);
      assertThat(log.list).singleElement().asString().contains("a collapse cannot be detected");
      log.list.clear();
      root.setLevel(Level.DEBUG); // as Logback does without a configuration
      probed.explore(1, 5);
      assertThatRun(probed.withSchedule(""));
      assertThatRun(probed.withSchedule("p.rnd/do_swap_page/1"));
      failureOf(() -> TWO.decidedBy(Checked.class).explore(1, run -> {}));
      failureOf(() -> throwing.explore(1, run -> {}));
      assertThat(log.list).isEmpty();
    } finally {
      root.setLevel(before);
      root.detachAppender(log);
    }
  }
}
