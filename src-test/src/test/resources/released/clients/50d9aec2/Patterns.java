import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.device.DriveActor;
import io.faultline.lab.Bottlenecks;
import io.faultline.lab.Comparison;
import io.faultline.lab.Lab;
import io.faultline.lab.Recommendation;
import io.faultline.lab.Result;
import io.faultline.lab.Run;
import io.faultline.testkit.Event;
import java.util.List;

/**
 * The part of the program that needs Java 21. Do not edit it. It lacks the two uses that conflict
 * with the first 0.3.0: a pattern of Event with ten components, and the case Run before Bottlenecks.
 */
public final class Patterns {

  static String kind(Result result) {
    return switch (result) {
      case Bottlenecks bottlenecks -> "bottlenecks";
      case Comparison comparison -> "comparison";
      case Recommendation recommendation -> "recommendation";
      case Run run -> "run";
    };
  }

  static long position(StatisticsActor.Message message) {
    return switch (message) {
      case StatisticsActor.Hit(FaultContext fault, long position) -> position;
      case StatisticsActor.Miss(
              long id, FaultContext fault, long position, long previous, int cluster, var to) ->
          previous;
    };
  }

  static Object part(Object value) {
    return switch (value) {
      case FaultContext(
              int task, int cpu, int vma, boolean tmpfs, long address, int area, int slot,
              long nanos, FaultContext.Backing backing) ->
          slot;
      case StatisticsActor.Window(long id, int pages) -> pages;
      case DriveActor.Request(long id, boolean write, int first, int pages, long nanos, var to) ->
          first;
      case DriveActor.Done(long id) -> id;
      case Event.Slot(int area, int offset) -> offset;
      case Bottlenecks.Resource(
              String name, List<String> settings, double saved, double low, double high,
              boolean confirmed) ->
          name;
      default -> throw new AssertionError(value);
    };
  }

  public static void main(String[] arguments) throws InterruptedException {
    FaultContext fault = new FaultContext(1, 2, 3, false, 4, 5, 6, 7, FaultContext.Backing.ZSWAP);
    List<Object> found =
        List.of(
            kind(new Lab(1).open(arguments[0]).run()),
            kind(new Lab(1).open(arguments[0]).seeds(2).bottlenecks()),
            position(new StatisticsActor.Hit(fault, 8)),
            position(new StatisticsActor.Miss(1, fault, 2, 9, 3, null)),
            part(fault),
            part(new StatisticsActor.Window(1, 10)),
            part(new DriveActor.Request(1, false, 11, 2, 3, null)),
            part(new DriveActor.Done(12)),
            part(new Event.Slot(0, 13)),
            part(new Bottlenecks.Resource("drive", List.of(), 0, 0, 0, false)));
    if (!found.equals(List.of("run", "bottlenecks", 8L, 9L, 6, 10, 11, 12L, 13, "drive"))) {
      throw new AssertionError(found);
    }
  }
}
