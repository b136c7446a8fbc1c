package io.faultline.actors.readahead;

import io.faultline.protocol.SwapFault;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.protocol.observation.ReadaheadEvent.State;
import java.util.Optional;
import java.util.function.Function;

/** Describes what a fault does to a readahead state, if anybody watches. */
public final class ReadaheadTracepoints {
  private final Tracepoints trace;
  private final Function<SwapFault, Optional<State>> stateOf;
  private Optional<State> before = Optional.empty();

  public ReadaheadTracepoints(Tracepoints trace, Function<SwapFault, Optional<State>> stateOf) {
    this.trace = trace;
    this.stateOf = stateOf;
  }

  /** Notes the state before a fault changes it. One of the other methods follows. */
  public void begin(SwapFault fault) {
    if (trace.isOn()) {
      before = stateOf.apply(fault);
    }
  }

  public void hit(SwapFault fault, boolean flagged) {
    if (trace.isOn()) {
      trace.emit(
          new ReadaheadEvent.Hit(
              trace.now(),
              trace.actor(),
              trace.task(fault.task()),
              trace.page(fault.entry()),
              flagged,
              before,
              stateOf.apply(fault)));
    }
  }

  public void chose(SwapFault fault, int window, boolean stolen) {
    if (trace.isOn()) {
      trace.emit(
          new ReadaheadEvent.WindowChosen(
              trace.now(),
              trace.actor(),
              trace.task(fault.task()),
              trace.page(fault.entry()),
              window,
              stolen,
              before,
              stateOf.apply(fault)));
    }
  }

  public void retried(SwapFault fault) {
    if (trace.isOn()) {
      trace.emit(
          new ReadaheadEvent.Retried(
              trace.now(),
              trace.actor(),
              trace.task(fault.task()),
              trace.page(fault.entry()),
              before,
              stateOf.apply(fault)));
    }
  }
}
