import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.testkit.Event;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import io.faultline.testkit.TestStatistics;
import io.faultline.testkit.WorstCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A program for 0.6.0, which uses what that release has added. Do not edit it. */
public final class Client {

  /** Reads the page that missed, the two after it, and the 40th before it. */
  public static final class Listed implements ReadaheadHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      return 4;
    }

    @Override
    public long[] windowOffsets(ReadaheadState state) {
      return new long[] {1, 2, -40};
    }
  }

  /** The argument is an experiment whose task p.t reads the first pages of p.v from swap. */
  public static void main(String[] arguments) throws Exception {
    Scenario scan = Scenario.of(arguments[0]);
    Scenario race =
        scan.set("processes.p.tasks.t.accesses=6")
            .set("processes.p.tasks.back={vma=v, pattern=reverse, accesses=2}");
    pages();
    history(scan.decidedBy(Listed.class));
    properties(race);
    worstCases(race);
    diagrams(race);
  }

  static void pages() {
    TestInbox<TestStatistics.Pages> pages = TestInbox.create();
    BehaviorTestKit.create(TestStatistics.create(new Listed(), pages.getRef()))
        .run(TestStatistics.miss(0, 102));
    assertThat(pages.receiveMessage().slots()).containsExactly(62, 102, 103, 104);

    var miss = TestStatistics.miss(0, 102);
    var statistics =
        BehaviorTestKit.create(TestStatistics.create(ReadaheadState.cold(), pages.getRef()));
    statistics.run(TestStatistics.hit(0, 90));
    statistics.run(miss);
    assertThat(pages.receiveMessage())
        .isEqualTo(new TestStatistics.Pages(miss.id(), List.of(100, 101, 102, 103)));
  }

  static void history(Scenario listed) {
    RunAssert run = assertThatRun(listed).keepsInvariants();
    assertThat(run.events("p.t")).extracting(Event::point).contains("swapin_readahead");
    assertThat(run.events()).containsAll(run.events("p.t")).noneMatch(Event::held);
    assertThat(run.observations("p.t", ReadaheadEvent.WindowChosen.class))
        .extracting(ReadaheadEvent.WindowChosen::window)
        .containsOnly(4);
    assertThat(run.observations(DriveEvent.Read.class)).isNotEmpty();
    assertThat(run.netValue("slowest")).isPositive().isEqualTo(run.value("slowest"));

    // A user's heuristic now has the point within its state.
    RunAssert held = assertThatRun(listed.withSchedule("p.t/atomic_set/1")).keepsInvariants();
    assertThat(held.events()).filteredOn(Event::held).hasSize(1);
  }

  static void properties(Scenario race) {
    Consumer<RunAssert> swapsIn = run -> run.counter("pswpin").isPositive();
    Consumer<RunAssert> holdsNobody = run -> assertThat(run.events()).noneMatch(Event::held);

    assertThat(race.explore(1, swapsIn).isComplete()).isTrue();
    assertThatThrownBy(() -> race.explore(1, 1000, holdsNobody))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("withSchedule");

    assertThat(race.exploreRandomly(2, 10, swapsIn).isComplete()).isFalse();
    assertThat(sample(race, 7)).hasSizeGreaterThan(1).isEqualTo(sample(race, 7));
  }

  static List<Double> sample(Scenario race, long seed) {
    List<Double> times = new ArrayList<>();
    race.exploreRandomly(2, 10, seed, run -> times.add(run.netValue("slowest")));
    return times;
  }

  static void worstCases(Scenario race) {
    WorstCase worst = race.findWorst(1, 1000, "slowest");
    assertThat(worst.isExact()).isTrue();
    assertThat(worst.runs()).isGreaterThan(1);
    assertThat(worst.value()).isGreaterThan(worst.withoutHolds()).isEqualTo(worst.valueIn(race));
    assertThat(assertThatRun(race.withSchedule(worst.schedule())).netValue("slowest"))
        .isEqualTo(worst.value());
    worst.assertNoWorseThan(worst.value());
    assertThatThrownBy(() -> worst.assertNoWorseThan(worst.withoutHolds()))
        .isInstanceOf(AssertionError.class);

    assertThat(race.findWorst(1, 10, 7, "slowest").value())
        .isBetween(worst.withoutHolds(), worst.value())
        .isEqualTo(race.findWorst(1, 10, 7, run -> run.netValue("slowest")).value());
    assertThat(race.findWorst(1, 10, run -> run.netValue("slowest")).isExact()).isFalse();
  }

  static void diagrams(Scenario race) throws IOException {
    Path directory = Files.createTempDirectory("diagrams");
    try (SteppedMachine machine = race.start()) {
      Path whole = race.withSchedule("p.t/do_swap_page/1").saveDiagram(directory.resolve("a.html"));
      assertThat(Files.readString(whole)).contains("p.t/do_swap_page/1");

      machine.runUntil("p.t", "swapin_readahead", 1);
      assertThat(Files.readString(machine.saveDiagram(directory.resolve("b.html"))))
          .contains("swapin_readahead");
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
