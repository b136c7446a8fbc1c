package io.faultline.scenario;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.actors.readahead.StatisticsActor.Miss;
import io.faultline.device.DriveActor;
import io.faultline.invariants.SlowStatistics;
import io.faultline.readahead.SameAsKernel;
import io.faultline.testkit.Event;
import io.faultline.testkit.Exploration;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds in machines whose readahead or drive is a user's. */
class UserClassPointsTest {

  private static final Scenario TWO =
      Scenario.text(
          """
          order = names
          readahead { algorithm = hits, scope = global, placement = slots }
          devices.d.model = sata-ssd
          swap.s { device = d, size = 1MiB }
          processes.p {
            vmas.v { pages = 64, populate = true }
            tasks.a { vma = v, pattern = sequential, first-page = 16, pages = 2 }
            tasks.b { vma = v, pattern = sequential, first-page = 48, pages = 3 }
          }
          """);

  private static final Scenario BY_ADDRESSES =
      TWO.set("readahead.scope=vma").set("readahead.placement=addresses");

  /** The kernel's heuristic as a user's class. */
  public static class Copy implements ReadaheadHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      return state.window(position, pageCluster);
    }
  }

  /** Keeps something outside its state. */
  public static final class Counting extends Copy {
    private int misses;

    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      return ++misses > 2 ? 1 : super.window(state, position, pageCluster);
    }
  }

  /** Closes the window for good after its second call, which a static field counts. */
  public static final class Tiring extends Copy {
    static final List<Integer> WINDOWS = new ArrayList<>();

    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      int pages = super.window(state, position, pageCluster);
      WINDOWS.add(pages);
      return WINDOWS.size() > 2 ? 1 : pages;
    }
  }

  /** Its misses only read the state, and its hits write it. */
  public static final class Reading implements ReadaheadHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      return 4;
    }

    @Override
    public void hit(ReadaheadState state, long position, boolean flagged) {
      state.set(0, position, state.lastWindow() + 1);
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyOfTheKernelsHeuristicHasItsSchedulesAndLosesItsUpdates(boolean byAddresses) {
    Scenario builtIn = byAddresses ? BY_ADDRESSES : TWO;
    Exploration kernels = builtIn.explore(1).assertNoFailure();
    Exploration copy = builtIn.decidedBy(Copy.class).explore(1).assertNoFailure();

    assertThat(copy.runs()).isEqualTo(kernels.runs());
    assertThat(copy.lostUpdates()).isNotEmpty().hasToString(kernels.lostUpdates().toString());
    assertThat(copy.toString()).doesNotContain("does not exist");
  }

  @Test
  void aHeldHitOfAUsersHeuristicOverwritesTheHitsOfAnotherThread() {
    Scenario oneWindow =
        BY_ADDRESSES
            .set("processes.p.tasks.b.first-page=18")
            .set("processes.p.tasks.b.start=10ms")
            .decidedBy(Copy.class);
    try (SteppedMachine machine = oneWindow.checkedAlways().start()) {
      machine.runUntil("p.a", "atomic_long_set", 2).hold("p.a").runOthers();
      assertThat(machine.hits("p.b")).isEqualTo(3);

      machine.finish().keepsInvariants();
      assertThat(machine.hits("p.b")).isOne();
      assertThat(machine.lostUpdates()).isOne();
    }
  }

  @Test
  void aMissThatChangesNothingLosesNoUpdate() {
    try (SteppedMachine machine = TWO.decidedBy(Reading.class).start()) {
      machine.runUntil("p.a", "atomic_set").hold("p.a").runOthers();
      assertThat(machine.counter("swap_ra_hit")).isPositive();
      machine.finish().keepsInvariants();
      assertThat(machine.lostUpdates()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "leap, slots, atomic_set, leap keeps its state in a subclass of ReadaheadState",
    "leap, addresses, atomic_long_set, leap keeps its state in a subclass of ReadaheadState",
    "io.faultline.scenario.UserClassPointsTest$Counting, slots, atomic_set, in its field misses",
    "io.faultline.readahead.SameAsKernel, slots, atomic_set, statistics actor reads and writes its state",
    "hits, slots, atomic_long_set, no window lies around an address"
  })
  void aPointThatDoesNotExistIsExplained(
      String algorithm, String placement, String point, String why) {
    Scenario scenario =
        TWO.set("readahead.algorithm=\"" + algorithm + "\"")
            .set("readahead.placement=" + placement);
    String[] parts = {"The point " + point + " does not exist here, because ", why + "."};

    assertThatThrownBy(() -> assertThatRun(scenario.withSchedule("p.a/" + point)))
        .hasMessageContainingAll(parts)
        .hasMessageNotContaining("ended before");
    try (SteppedMachine machine = scenario.start()) {
      assertThatThrownBy(() -> machine.runUntil("p.a", point))
          .isInstanceOf(AssertionError.class)
          .hasMessageContainingAll(parts)
          .hasMessageNotContaining("did not reach");
    }
  }

  @Tag("integration")
  @Test
  void eachResultOfASearchNamesTheMissingPoint() {
    Scenario scenario = TWO.withStatistics(new SameAsKernel());
    String missing = "The point atomic_set does not exist here, because only your statistics actor";

    Exploration complete = scenario.explore(1, run -> {});
    assertThat(complete.isComplete()).isTrue();
    assertThat(complete.toString()).containsOnlyOnce(missing);
    assertThat(scenario.exploreRandomly(1, 3, run -> {}).toString()).containsOnlyOnce(missing);
    assertThatThrownBy(() -> scenario.explore(1, 2).assertNoFailure())
        .hasMessageContaining(missing);
    assertThatThrownBy(() -> scenario.explore(1, 2, run -> {})).hasMessageContaining(missing);
    assertThatThrownBy(() -> scenario.explore(1, run -> run.counter("pswpin").isZero()))
        .hasMessageContaining(missing);
  }

  @Tag("integration")
  @Test
  void aSearchRefusesAnActorThatRemembersEarlierRuns() {
    AtomicInteger misses = new AtomicInteger();
    Behavior<Object> shared =
        onEach(
            message -> {
              if (message instanceof Miss miss) {
                miss.replyTo().tell(miss.window(misses.incrementAndGet() == 1 ? 8 : 1));
              }
            });

    assertThatThrownBy(() -> TWO.withStatistics(shared).explore(1, run -> {}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("does not repeat")
        .hasMessageContaining("All runs share an object that your actor has captured");
  }

  @Tag("integration")
  @Test
  void eachRunOfASearchHasItsOwnStaticFields() {
    TWO.decidedBy(Tiring.class).explore(1).assertNoFailure();

    assertThat(Tiring.WINDOWS).isEmpty();
  }

  @Test
  void theEventsOfAnActorHaveItsWindowsAndNoHits() {
    try (SteppedMachine machine = TWO.withStatistics(new SameAsKernel()).start()) {
      machine.finish();
      assertThat(machine.events()).allMatch(event -> event.hits().isEmpty());
      assertThat(first(machine, "read_swap_cache_async").window()).hasValue(8);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate", "delay", "clock"})
  void aHoldWaitsForOneMoreTickOfARepeatingTimer(String kind) {
    Duration period = Duration.ofMillis(10);
    StatisticsActor ticking =
        (clock, start) ->
            Behaviors.<Object>setup(
                context ->
                    Behaviors.withTimers(
                        timers -> {
                          switch (kind) {
                            case "rate" -> timers.startTimerAtFixedRate("tick", period);
                            case "delay" -> timers.startTimerWithFixedDelay("tick", period);
                            default -> context.getSelf().tell("again");
                          }
                          return onEach(
                              message -> {
                                if (message instanceof Miss miss) {
                                  miss.replyTo().tell(miss.window(1));
                                } else if (message.equals("again")) {
                                  clock.tellAfter(period.toNanos(), context.getSelf(), message);
                                }
                              });
                        }));

    assertThat(releaseOfHold(TWO.withStatistics(ticking))).isEqualTo(period.toNanos());
    try (SteppedMachine machine = TWO.withStatistics(ticking).start()) {
      machine.runUntil("p.a", "swapin_readahead").hold("p.a").runOthers();
      assertThat(machine.now()).isEqualTo(period.toNanos());
    }
  }

  @Test
  void aHoldWaitsForAThreadThatWaitsForTheTicksOfADrive() {
    DriveActor polling =
        clock ->
            Behaviors.<Object>withTimers(
                timers -> {
                  timers.startTimerAtFixedRate("poll", Duration.ofMillis(1));
                  List<DriveActor.Request> open = new ArrayList<>();
                  return onEach(
                      message -> {
                        if (message instanceof DriveActor.Request request) {
                          open.add(request);
                        } else if (clock.now() % 5_000_000 == 0) {
                          open.forEach(request -> request.replyTo().tell(request.done()));
                          open.clear();
                        }
                      });
                });

    assertThat(releaseOfHold(TWO.withDrive("d", polling))).isBetween(5_000_000L, 20_000_000L);
  }

  @Test
  void aHoldEndsIfTheActorWaitsForTheMissOfTheHeldThread() {
    StatisticsActor pairing =
        (clock, start) -> {
          List<Miss> open = new ArrayList<>();
          return onEach(
              message -> {
                if (message instanceof Miss miss) {
                  open.add(miss);
                  if (miss.id() > 1) {
                    open.forEach(each -> each.replyTo().tell(each.window(8)));
                    open.clear();
                  }
                }
              });
        };

    assertThat(releaseOfHold(TWO.withStatistics(pairing))).isLessThan(1_000_000);
  }

  @Test
  void aMissThatIsOverdueDuringAHoldFailsTheRun() {
    StatisticsActor deaf =
        (clock, start) ->
            Behaviors.<Object>withTimers(
                timers -> {
                  timers.startTimerAtFixedRate("tick", Duration.ofMillis(500));
                  return Behaviors.ignore();
                });

    assertThatThrownBy(() -> releaseOfHold(TWO.withStatistics(deaf)))
        .hasMessageContaining("within 120 s of virtual time");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {"machine.cpus=1", "readahead.scope=task", "readahead.placement=addresses"})
  void anActorWithAChildAndTimersCanBeExplored(String setting) {
    TWO.set(setting).withStatistics(new SlowStatistics()).explore(1).assertNoFailure();
  }

  /** When p.a continues after a scheduled hold before its first window. */
  private static long releaseOfHold(Scenario scenario) {
    try (SteppedMachine machine = scenario.withSchedule("p.a/swapin_readahead").start()) {
      machine.finish().keepsInvariants();
      return first(machine, "swapin_readahead").nanos();
    }
  }

  private static Event first(SteppedMachine machine, String point) {
    return machine.events().stream()
        .filter(each -> each.thread().equals("p.a") && each.point().equals(point))
        .filter(each -> !each.held())
        .findFirst()
        .orElseThrow();
  }

  private static Behavior<Object> onEach(Consumer<Object> action) {
    return Behaviors.receiveMessage(
        message -> {
          action.accept(message);
          return Behaviors.same();
        });
  }
}
