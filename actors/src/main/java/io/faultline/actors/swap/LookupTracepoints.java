package io.faultline.actors.swap;

import io.faultline.actors.observe.LedgerRows;
import io.faultline.protocol.FaultStep.Window;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.observation.SwapCacheEvent;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** Describes the lookups and windows that the swap cache receives, if anybody watches. */
record LookupTracepoints(SlotTable slots, Tracepoints trace) {
  void lookup(SwapFault fault) {
    if (trace.isOn()) {
      emitLookup(fault);
    }
  }

  private void emitLookup(SwapFault fault) {
    boolean cached = slots.cached(fault.entry());
    int reader = cached ? slots.readAheadInVain(fault.entry()) : LedgerRows.NOBODY;
    trace.emit(
        new SwapCacheEvent.Lookup(
            trace.now(),
            trace.actor(),
            trace.task(fault.task()),
            trace.page(fault.entry()),
            cached,
            reader < 0 ? Optional.empty() : Optional.of(trace.task(reader))));
  }

  void window(SwapCacheMessage.ReadWindow read) {
    if (trace.isOn()) {
      emitWindow(read.fault(), true, read.window(), slots.entriesOf(read), read.stolen());
    }
  }

  void window(SwapFault fault, long[] entries, boolean stolen) {
    if (trace.isOn()) {
      emitWindow(fault, false, entries.length, entries, stolen);
    }
  }

  private void emitWindow(
      SwapFault fault, boolean bySlots, int size, long[] entries, boolean stolen) {
    int own =
        IntStream.range(0, entries.length)
            .filter(i -> entries[i] == fault.entry())
            .findFirst()
            .orElse(0);
    int from = own - own % Window.MOST_SLOTS;
    long[] shown =
        Arrays.copyOfRange(entries, from, Math.min(entries.length, from + Window.MOST_SLOTS));
    trace.step(
        fault.task(),
        new Window(
            bySlots,
            size,
            stolen,
            trace.pages(shown),
            trace.pages(shown, i -> slots.free(shown[i]))));
  }
}
