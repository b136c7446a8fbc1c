import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.lab.Comparison;
import io.faultline.lab.Lab;
import io.faultline.lab.Recommendation;
import io.faultline.lab.Result;
import io.faultline.lab.Run;
import io.faultline.testkit.Event;
import io.faultline.testkit.TestStatistics;
import java.util.List;

/** The part of the program that needs Java 21. Do not edit it. */
public final class Patterns {

  static boolean hasGrade(Result result) {
    return switch (result) {
      case Comparison comparison -> comparison.rows("slowest").get(1).grade().isPresent();
      case Recommendation recommendation -> false;
      case Run run -> false;
    };
  }

  static Object part(Object value) {
    return switch (value) {
      case StatisticsActor.Hit(var fault, long position) -> position;
      case StatisticsActor.Miss(
              long id, var fault, long position, long previous, int cluster, var to) ->
          position;
      case StatisticsActor.Window(long id, int pages) -> pages;
      case Event(long nanos, String thread, String point, boolean held, String detail) -> point;
      default -> throw new AssertionError(value);
    };
  }

  public static void main(String[] arguments) throws InterruptedException {
    TestInbox<StatisticsActor.Window> windows = TestInbox.create();
    var statistics = BehaviorTestKit.create(TestStatistics.create(ReadaheadState.cold()));
    statistics.run(TestStatistics.hit(0, 101));
    statistics.run(TestStatistics.miss(1, 4711, windows.getRef()));
    var study = new Lab(1).open(arguments[0]).vary("machine.page-cluster", 0, 3).seeds(3);
    List<Object> found =
        List.of(
            part(TestStatistics.hit(0, 101)),
            part(TestStatistics.miss(1, 4711, windows.getRef())),
            part(windows.receiveMessage()),
            part(new Event(1, "p.s", "swapin_readahead", true, "")),
            hasGrade(study.compare("slowest")));
    if (!found.equals(List.of(101L, 4711L, 4, "swapin_readahead", true))) {
      throw new AssertionError(found);
    }
  }
}
