import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.TestStatistics;
import java.util.List;

/** The part of the program that needs Java 21. Do not edit it. */
public final class Patterns {

  static int pagesRead(DriveEvent event) {
    return switch (event) {
      case DriveEvent.Read(long nanos, String actor, var addresses, var pages) -> pages.size();
      default -> 0;
    };
  }

  public static void main(String[] arguments) {
    TestInbox<TestStatistics.Pages> pages = TestInbox.create();
    var miss = TestStatistics.miss(0, 102);
    var statistics =
        BehaviorTestKit.create(TestStatistics.create(ReadaheadState.cold(), pages.getRef()));
    statistics.run(TestStatistics.hit(0, 90));
    statistics.run(miss);
    Object window = pages.receiveMessage();
    if (!(window instanceof TestStatistics.Pages(long id, List<Integer> slots)
        && id == miss.id()
        && slots.equals(List.of(100, 101, 102, 103)))) {
      throw new AssertionError(window);
    }

    RunAssert run = RunAssert.assertThatRun(Scenario.of(arguments[0]));
    int read = run.observations(DriveEvent.class).stream().mapToInt(Patterns::pagesRead).sum();
    if (read == 0 || read != run.value("pswpin")) {
      throw new AssertionError(read + " pages were read");
    }
  }
}
