package io.faultline.architecture;

import java.util.List;
import java.util.stream.Collectors;

/** Classes that may use the state of actors from outside the owners' packages, and why. */
record StateAccess(When when, List<String> classes, String reason) {

  /** When a class uses that state, unless an observer calls it through {@code MachineView}. */
  enum When {
    BEFORE_THE_RUN("Before the run"),
    WHILE_NO_OWNER_RUNS("While no owner runs"),
    IN_ANOTHER_ACTORS_TURN("In another actor's turn");

    private final String words;

    When(String words) {
      this.words = words;
    }

    /** Takes the simple names of classes, separated by spaces. */
    StateAccess allow(String classes, String reason) {
      return new StateAccess(this, List.of(classes.split(" ", -1)), reason);
    }
  }

  /** Its row in docs/reference/architecture.md. */
  String row() {
    String names = classes.stream().collect(Collectors.joining("`, `", "`", "`"));
    return "| " + when.words + " | " + names + " | " + reason + " |";
  }
}
