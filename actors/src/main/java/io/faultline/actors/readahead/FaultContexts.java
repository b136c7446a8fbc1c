package io.faultline.actors.readahead;

import io.faultline.protocol.SlotHolder;
import io.faultline.protocol.SwapFault;

/** Describes faults to the heuristics and actors that want to see them. */
@FunctionalInterface
public interface FaultContexts {

  /** The context of a fault at a virtual time. */
  FaultContext of(SwapFault fault, SlotHolder holder, long nanos);
}
