package io.faultline.app.serve;

import io.faultline.study.fault.Fault;
import io.faultline.study.fault.FaultQuery;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The parameters of a request that choose faults. */
final class FaultParameters {
  private FaultParameters() {}

  /**
   * Reads the parameters of a request.
   *
   * @throws Refusal with what is wrong
   */
  static FaultQuery query(Function<String, Optional<String>> parameters) {
    List<String> kinds = Arrays.stream(Fault.Kind.values()).map(Fault.Kind::word).toList();
    int kind = kinds.indexOf(parameters.apply("fault.kind").orElse(Fault.Kind.DECISION.word()));
    if (kind < 0) {
      throw new Refusal(Refusal.WRONG, "fault.kind must be one of " + String.join(", ", kinds));
    }
    return new FaultQuery(
        Fault.Kind.values()[kind],
        parameters.apply("fault.task").orElse(""),
        whole(parameters, "fault.at"),
        whole(parameters, "fault.number"));
  }

  private static long whole(Function<String, Optional<String>> parameters, String key) {
    String text = parameters.apply(key).orElse("0");
    if (!text.matches("[0-9]{1,18}")) {
      throw new Refusal(
          Refusal.WRONG, key + " must be a whole number of at least 0, with at most 18 digits");
    }
    return Long.parseLong(text);
  }
}
