package io.faultline.testkit;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.hold.Holds;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.config.ConfigError;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.Observation;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.protocol.observation.VmaEvent;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A user's assertion under every schedule. */
@Tag("integration")
@Isolated
class PropertyTest {

  private static final Path SAMPLE = Path.of("../docs/samples/own-heuristic");
  private static final Scenario READERS = Scenario.of(SAMPLE + "/two-readers.conf");
  private static final Scenario TINY =
      READERS.set("processes.p.vmas.s.pages=3").set("processes.p.tasks.rnd.accesses=1");

  @TempDir Path directory;

  private static void narrow(RunAssert run) {
    run.windows("p.rnd").doesNotContainKeys(4, 8);
  }

  private static String message(Throwable thrown) {
    return Objects.requireNonNull(thrown.getMessage());
  }

  private static String lastLine(Throwable thrown) {
    return message(thrown).substring(message(thrown).lastIndexOf('\n') + 1);
  }

  /** Compiles the last line of a failure, runs it, and returns what it throws. */
  private Throwable replay(Throwable failure, Scenario scenario, Consumer<RunAssert> property)
      throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Pasted.java"),
            """
            import static io.faultline.testkit.RunAssert.assertThatRun;
            import io.faultline.testkit.*;
            public class Pasted {
              public static void run(Scenario scenario, java.util.function.Consumer<RunAssert> property) {
            """
                + lastLine(failure)
                + "}}");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", source.toString()))
        .isZero();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
      return Objects.requireNonNull(
          catchThrowable(
                  () ->
                      loader
                          .loadClass("Pasted")
                          .getMethod("run", Scenario.class, Consumer.class)
                          .invoke(null, scenario, property))
              .getCause());
    }
  }

  @Test
  void thePrintedLineReplaysTheCounterexample() throws IOException {
    Throwable failure = catchThrowable(() -> READERS.explore(2, PropertyTest::narrow));
    Throwable replayed = replay(failure, READERS, PropertyTest::narrow);

    assertThat(failure)
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageStartingWith(message(replayed).strip())
        .hasMessageContaining("Shortest failing schedule: v2:p.rnd/read_swap_cache_async/3\n")
        .cause()
        .hasMessage(message(replayed));
  }

  @Test
  void theGuideAndTheSampleShowTheRealFailure() throws IOException {
    Throwable failure = catchThrowable(() -> READERS.explore(2, PropertyTest::narrow));
    String guide = Files.readString(Path.of("../docs/java-tests.md"));
    int start = guide.indexOf("[windows of p.rnd]");
    String shown = guide.substring(start, guide.indexOf("```", start));

    assertThat(message(failure).lines().map(String::stripTrailing))
        .containsSubsequence(shown.lines().filter(line -> !line.equals("...")).toList());
    assertThat(SAMPLE.resolve("src/test/java/example/WideWindowTest.java"))
        .content()
        .contains(lastLine(failure));
    assertThat(READERS.set("readahead.scope=task").explore(1, PropertyTest::narrow).isComplete())
        .isTrue();
  }

  @Test
  void aFailureWithoutHoldsIsReplayedWithTheStartOfTheSearch() throws IOException {
    Consumer<RunAssert> showsTheRun =
        run -> {
          throw new AssertionError(run.events() + " " + run.eventHash().actual());
        };
    Throwable failure = catchThrowable(() -> TINY.explore(1, showsTheRun));

    assertThat(failure)
        .hasMessageStartingWith(message(replay(failure, TINY, showsTheRun)))
        .hasMessageContaining("It fails without any hold.");
  }

  @Test
  void aBrokenInvariantFailsAnyPropertyAndIsReplayed() throws IOException {
    Scenario broken =
        Scenario.of(SAMPLE + "/writeback.conf")
            .set("patches.zswap-skip-recheck=true")
            .withSchedule("b.t/zswap_writeback_entry/1");
    Throwable failure = catchThrowable(() -> broken.explore(1, run -> {}));

    assertThat(failure).hasMessageContaining("with other content");
    assertThat(replay(failure, broken, run -> {})).hasMessageContaining("with other content");
  }

  /** Fails at a wide window among the slots of the random thread. */
  public static final class Throwing implements ReadaheadHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int cluster) {
      int window = state.window(position, cluster);
      if (window >= 4 && position < 128) {
        throw new IllegalStateException("too wide");
      }
      return window;
    }
  }

  @Test
  void anExceptionOfAUsersClassIsReplayed() throws IOException {
    Scenario throwing = READERS.set("kernel=7.3.8").set("order=names").decidedBy(Throwing.class);
    Throwable failure = catchThrowable(() -> throwing.explore(1, run -> {}));

    assertThat(failure).hasRootCauseMessage("too wide").hasMessageContaining("failing schedule");
    assertThat(replay(failure, throwing, run -> {})).hasRootCauseMessage("too wide");
  }

  @Test
  void aValueThatNoRunHasBlamesNoSchedule() {
    Scenario hidden =
        TINY.withStatistics(
            Behaviors.<StatisticsActor.Message>receiveMessage(
                message -> {
                  if (message instanceof StatisticsActor.Miss miss) {
                    miss.replyTo().tell(new StatisticsActor.Window(miss.id(), 1));
                  }
                  return Behaviors.same();
                }));
    assertThatIllegalStateException()
        .isThrownBy(() -> hidden.explore(1, RunAssert::crossTalk))
        .withMessageStartingWith("only your statistics actor knows");
  }

  @Test
  void everyScheduleIsCheckedInTheSameOrderOnTheCallingThreadWithAnyNumberOfCores() {
    Thread caller = Thread.currentThread();
    List<List<List<Event>>> seen = new ArrayList<>();
    Exploration plain = TINY.explore(1);
    for (int cores : new int[] {1, 3}) {
      List<List<Event>> runs = new ArrayList<>();
      Exploration found =
          TINY.search(
              run -> {
                assertThat(Thread.currentThread()).isSameAs(caller);
                runs.add(run.events());
              },
              cores,
              trials -> new Explorer(trials, 1, 1000).verify(1));
      assertThat(found).hasToString(plain.toString());
      seen.add(runs);
    }

    assertThat(seen.get(0))
        .isEqualTo(seen.get(1))
        .hasSize(plain.runs())
        .hasSizeGreaterThan(plain.outcomes().size())
        .doesNotHaveDuplicates();
  }

  @Test
  void theFailureHasTheFewestHoldsAndKeepsAnyExceptionAsItsCause() {
    RuntimeException own = new IllegalArgumentException("two holds");
    Consumer<RunAssert> property =
        run -> {
          if (run.events().stream().filter(Event::held).count() >= 2) {
            throw own;
          }
        };
    Throwable failure = catchThrowable(() -> TINY.explore(3, property));

    assertThat(failure)
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageStartingWith(own.toString())
        .hasMessageContaining("in run " + (TINY.explore(1).runs() + 1) + ".")
        .cause()
        .isSameAs(own);
    assertThat(lastLine(failure)).containsPattern("\"[^ ]+ [^ ]+\"");
  }

  @Test
  void anErrorOfThePropertyGetsItsScheduleToo() {
    Error own = new StackOverflowError("too deep");
    Consumer<RunAssert> property =
        run -> {
          if (run.events().stream().anyMatch(Event::held)) {
            throw own;
          }
        };

    assertThatThrownBy(() -> TINY.explore(1, property))
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageStartingWith(own + "\nShortest failing schedule: ")
        .cause()
        .isSameAs(own);
  }

  @Test
  void anIncompleteSearchNeverPasses() {
    assertThatThrownBy(() -> TINY.explore(2, 5, run -> {}))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("incomplete", "5 runs", "exploreRandomly");
    assertThatThrownBy(() -> TINY.set("push-out=false").explore(1, run -> {}))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("incomplete", "1 run", "none reached a preemption point");
    int needed = TINY.explore(1).runs();
    assertThat(TINY.explore(1, needed, run -> {}).isComplete()).isTrue();
    assertThatThrownBy(() -> TINY.explore(1, needed - 1, run -> {}))
        .hasMessageContaining("incomplete");
  }

  @Test
  void aMistakeInThePropertyBlamesNoSchedule() {
    List<Consumer<RunAssert>> mistakes =
        List.of(
            run -> run.windows("p.rand"),
            run -> run.events("p.rand"),
            run -> run.observations("p.rand", VmaEvent.Fault.class),
            run -> run.counter("pswapin"),
            run -> run.value("slowst"));
    for (Consumer<RunAssert> mistake : mistakes) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> TINY.explore(1, mistake))
          .withMessageStartingWith("there is no ")
          .withMessageNotContaining("withSchedule");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TINY.explore(1, run -> run.observations("p.rnd", DriveEvent.Read.class)))
        .withMessageContaining("names no task");
    assertThatThrownBy(() -> TINY.withSchedule("p.rnd/do_swap_page/9").explore(1, run -> {}))
        .isInstanceOf(ConfigError.class);
  }

  @Test
  void aRunOfTheSearchEqualsItsReplay() {
    List<RunAssert> runs = new ArrayList<>();
    TINY.search(
        run -> run.observations(Observation.class),
        2,
        trials -> {
          Trial first = trials.run(trials.start());
          Trial held = trials.run(trials.start().and(first.machine().furtherHolds().get(0)));
          for (Trial trial : List.of(first, held)) {
            RunAssert run = trial.run().orElseThrow();
            Scenario same = TINY.withSchedule(trial.schedule().toString());
            RunAssert replay = assertThatRun(same);
            run.keepsInvariants().killsNobody().repeats().hasTheEventsOf(same);
            assertThat(run.value("slowest")).isEqualTo(replay.value("slowest"));
            assertThat(run.events()).isNotEmpty().isEqualTo(replay.events());
            assertThat(run.observations(Observation.class))
                .isNotEmpty()
                .isEqualTo(replay.observations(Observation.class));
            runs.add(run);
          }
          return runs;
        });
    runs.get(0).eventHash().isNotEqualTo(runs.get(1).eventHash().actual());
  }

  @Test
  void aThreadIsFoundByNameAlsoWithAHeuristicFromASourceFile() throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Two.java"),
            """
            import io.faultline.actors.readahead.*;
            public class Two implements ReadaheadHeuristic {
              public int window(ReadaheadState state, long position, int cluster) { return 2; }
            }
            """);
    TINY.withSource(source)
        .set("readahead.algorithm=Two")
        .explore(
            1,
            run -> {
              assertThat(run.events("p.rnd"))
                  .allMatch(event -> event.thread().equals("p.rnd"))
                  .anyMatch(event -> event.window().orElse(0) == 2 && !event.slots().isEmpty());
              assertThat(run.observations("p.rnd", ReadaheadEvent.WindowChosen.class))
                  .singleElement()
                  .matches(chosen -> chosen.window() == 2 && chosen.page().vma().equals("p.r"));
              assertThat(run.observations("p.seq", VmaEvent.Fault.class)).hasSize(3);
            });
  }

  @Test
  void theEventsGoOnWhereTheMachinesLogEnds() {
    int pages = Holds.MOST_STEPS / 5 + 10;
    Scenario scan =
        TINY.set("swap.s.size=256MiB")
            .set("machine.page-cluster=0")
            .set("processes.p.vmas.s.pages=" + pages);
    scan.search(
        run ->
            assertThat(
                    run.events("p.seq").stream()
                        .filter(each -> each.point().equals("do_swap_page"))
                        .count())
                .isEqualTo(pages),
        1,
        trials -> {
          Trial trial = trials.run(trials.start());
          assertThat(trial.machine().steps()).hasSize(Holds.MOST_STEPS);
          assertThat(trial.failed()).isFalse();
          return trial;
        });
  }

  @Test
  void whatARunCannotShowIsRefused() {
    try (SteppedMachine machine = TINY.start()) {
      RunAssert stepped = machine.finish();
      assertThat(stepped.events()).isEqualTo(machine.events());
      assertThatIllegalStateException()
          .isThrownBy(() -> stepped.observations(Observation.class))
          .withMessageContaining("SteppedMachine.watch");
    }
    RunAssert parallel = assertThatRun(TINY.set("interleaving=\"parallel:2\""));
    assertThatIllegalStateException()
        .isThrownBy(parallel::events)
        .withMessageContaining("parallel");
  }

  @Test
  void anInterruptEndsTheSearchAndBlamesNoSchedule() {
    try {
      assertThatThrownBy(() -> TINY.explore(3, run -> Thread.currentThread().interrupt()))
          .hasMessage("the search was interrupted");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
