import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor.Window;
import io.faultline.lab.Lab;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import io.faultline.testkit.TestStatistics;

/** A program for 0.5.0, which added grades, points in tmpfs and TestStatistics. Do not edit it. */
public final class Client {

  /** The argument is an experiment whose task p.t reads the first pages of p.v from swap. */
  public static void main(String[] arguments) throws Exception {
    statistics();
    tmpfs(Scenario.of(arguments[0]));
    assertThat(assertThatRun(Scenario.of(arguments[0])).value("devices.d.readRequests"))
        .isPositive();

    var study = new Lab(1).open(arguments[0]).vary("machine.page-cluster", 0, 3).seeds(3);
    var rows = study.compare("slowest").rows("slowest");
    assertThat(rows.get(0).grade()).isEmpty();
    assertThat(rows.get(1).grade().orElseThrow()).isIn("firm", "tentative", "not validated");
    assertThat(rows.get(1).gradeExplanation().orElseThrow()).isNotBlank();
  }

  static void statistics() {
    TestInbox<Window> windows = TestInbox.create();
    var kernels = BehaviorTestKit.create(TestStatistics.create(ReadaheadState.cold()));
    kernels.run(TestStatistics.hit(0, 101));
    kernels.run(TestStatistics.miss(1, 4711, windows.getRef()));
    BehaviorTestKit.create(TestStatistics.create((state, position, order) -> 1 << order))
        .run(TestStatistics.miss(0, 7, 5, windows.getRef()));
    assertThat(windows.getAllReceived()).containsExactly(new Window(4711, 4), new Window(7, 32));
  }

  static void tmpfs(Scenario scan) {
    Scenario shared =
        scan.set("objects.o.pages=16")
            .set("processes.p.tasks.s={object=o, access=map, pattern=sequential}");
    try (SteppedMachine machine = shared.start()) {
      machine.runUntil("p.s", "swapin_readahead").hold("p.s").runOthers();
      machine.finish().keepsInvariants();
    }
  }
}
