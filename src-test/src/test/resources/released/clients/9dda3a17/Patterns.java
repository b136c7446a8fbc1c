import akka.actor.testkit.typed.javadsl.TestInbox;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.Observation;
import io.faultline.protocol.observation.ProcessEvent;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.protocol.observation.ReadaheadEvent.State;
import io.faultline.protocol.observation.SwapCacheEvent;
import io.faultline.protocol.observation.SwapPage;
import io.faultline.protocol.observation.VmaEvent;
import io.faultline.protocol.observation.ZswapEvent;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.util.List;
import java.util.Optional;

/** The part of the program that needs Java 21. Do not edit it. */
public final class Patterns {

  static String actor(Observation observation) {
    return switch (observation) {
      case DriveEvent.Read(
              long nanos,
              String actor,
              List<Integer> addresses,
              List<SwapPage> pages) ->
          actor;
      case DriveEvent.Write(
              long nanos,
              String actor,
              List<Integer> addresses,
              List<SwapPage> pages) ->
          actor;
      case DriveEvent.ReadCompleted(
              long nanos,
              String actor,
              List<Integer> addresses,
              List<SwapPage> pages) ->
          actor;
      case DriveEvent.WriteCompleted(
              long nanos,
              String actor,
              List<Integer> addresses,
              List<SwapPage> pages) ->
          actor;
      case DriveEvent.ReadFailed(
              long nanos,
              String actor,
              List<Integer> addresses,
              List<SwapPage> pages) ->
          actor;
      case DriveEvent.WriteFailed(
              long nanos,
              String actor,
              List<Integer> addresses,
              List<SwapPage> pages) ->
          actor;
      case ProcessEvent.Started(long nanos, String actor) -> actor;
      case ProcessEvent.TaskEnded(long nanos, String actor, String task) -> actor;
      case ProcessEvent.Killed(long nanos, String actor, String signal, String why) -> actor;
      case ProcessEvent.Exited(long nanos, String actor) -> actor;
      case ReadaheadEvent.Hit(
              long nanos,
              String actor,
              String task,
              SwapPage page,
              boolean flagged,
              Optional<State> before,
              Optional<State> after) ->
          actor;
      case ReadaheadEvent.WindowChosen(
              long nanos,
              String actor,
              String task,
              SwapPage page,
              int window,
              boolean stolen,
              Optional<State> before,
              Optional<State> after) ->
          actor;
      case ReadaheadEvent.Retried(
              long nanos,
              String actor,
              String task,
              SwapPage page,
              Optional<State> before,
              Optional<State> after) ->
          actor;
      case SwapCacheEvent.Lookup(
              long nanos,
              String actor,
              String task,
              SwapPage page,
              boolean cached,
              Optional<String> readAheadBy) ->
          actor;
      case SwapCacheEvent.SwapIn(long nanos, String actor, String task, List<SwapPage> pages) ->
          actor;
      case SwapCacheEvent.Delivered(
              long nanos,
              String actor,
              String task,
              SwapPage page,
              boolean slotKept) ->
          actor;
      case SwapCacheEvent.SwapOut(long nanos, String actor, List<SwapPage> pages) -> actor;
      case SwapCacheEvent.SlotFreed(long nanos, String actor, SwapPage page) -> actor;
      case VmaEvent.Fault(
              long nanos,
              String actor,
              String task,
              String vma,
              int index,
              boolean write) ->
          actor;
      case VmaEvent.Served(
              long nanos,
              String actor,
              String task,
              String vma,
              int index,
              boolean major) ->
          actor;
      case VmaEvent.Unmapped(long nanos, String actor, SwapPage page) -> actor;
      case VmaEvent.Failed(
              long nanos,
              String actor,
              String task,
              String vma,
              int index,
              String error) ->
          actor;
      case ZswapEvent.Store(long nanos, String actor, List<SwapPage> pages) -> actor;
      case ZswapEvent.Stored(long nanos, String actor, List<SwapPage> pages) -> actor;
      case ZswapEvent.Rejected(long nanos, String actor, List<SwapPage> pages) -> actor;
      case ZswapEvent.Load(long nanos, String actor, List<SwapPage> pages) -> actor;
      case ZswapEvent.Loaded(
              long nanos,
              String actor,
              List<SwapPage> pages,
              List<SwapPage> missing) ->
          actor;
      case ZswapEvent.Missed(long nanos, String actor, List<SwapPage> pages) -> actor;
      case ZswapEvent.WrittenBack(long nanos, String actor, SwapPage page) -> actor;
      case ZswapEvent.Invalidate(long nanos, String actor, SwapPage page) -> actor;
      default -> observation.actor();
    };
  }

  static int part(Object value) {
    return switch (value) {
      case SwapPage(String vma, int index, int area, int slot) -> slot;
      case State(int hits, long position, int window) -> window;
      default -> throw new AssertionError(value);
    };
  }

  public static void main(String[] arguments) {
    TestInbox<Observation> inbox = TestInbox.create();
    try (SteppedMachine machine = Scenario.of(arguments[0]).start()) {
      machine.watch(Observation.class, inbox.getRef()).finish();
    }
    List<String> actors = inbox.getAllReceived().stream().map(Patterns::actor).distinct().toList();
    List<Integer> parts = List.of(part(new SwapPage("p.v", 1, 2, 3)), part(new State(4, 5, 6)));
    if (!actors.containsAll(List.of("process-p", "swap-cache", "device-d"))
        || !parts.equals(List.of(3, 6))) {
      throw new AssertionError(actors + " " + parts);
    }
  }
}
