import io.faultline.lab.Lab;
import io.faultline.testkit.Event;
import java.util.List;

/** Runs {@link OldCallers}, which needs Java 21. Do not edit it. */
public final class Patterns {
  public static void main(String[] arguments) {
    List<Object> found =
        List.of(
            OldCallers.kind(new Lab(1).open(arguments[0]).run()),
            OldCallers.who(new Event(0, "p.t", "do_swap_page", false, "")));
    if (!found.equals(List.of(1, "p.t"))) {
      throw new AssertionError(found);
    }
  }
}
