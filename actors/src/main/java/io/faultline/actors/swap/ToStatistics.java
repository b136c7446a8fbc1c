package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.ReadaheadMessage.ChooseWindow;
import io.faultline.protocol.ReadaheadMessage.Hit;
import io.faultline.protocol.SlotHolder;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapFault;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Sends hits and misses to their statistics, with each slot's holder if the heuristic wants it. */
record ToStatistics(
    SwapCacheState state, SwapCache.Readahead readahead, ActorRef<SwapCacheMessage> self) {

  void hit(SwapFault fault, boolean flagged) {
    int provider = state.slots().reader(fault.entry());
    readahead.statistics().of(fault).tell(new Hit(fault, flagged, provider, holder(fault)));
  }

  void chooseWindow(SwapFault fault, boolean largest) {
    readahead.statistics().of(fault).tell(new ChooseWindow(fault, largest, holder(fault), self));
  }

  /** For the hits in a row, which their VMA sends. */
  List<SlotHolder> holders(long[] entries, int hits) {
    return readahead.holders()
        ? Arrays.stream(entries, 0, hits).mapToObj(state::holder).toList()
        : List.of();
  }

  private Optional<SlotHolder> holder(SwapFault fault) {
    return readahead.holders() ? Optional.of(state.holder(fault.entry())) : Optional.empty();
  }
}
