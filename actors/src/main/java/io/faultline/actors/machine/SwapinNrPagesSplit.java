package io.faultline.actors.machine;

import io.faultline.actors.hold.Holds;
import io.faultline.actors.hold.Holds.Stop;
import io.faultline.actors.hold.Letter;
import io.faultline.actors.hold.Split;
import io.faultline.actors.readahead.HitsHeuristic;
import io.faultline.actors.readahead.ReadaheadScope;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.config.PreemptionPoint;
import io.faultline.protocol.ReadaheadMessage.ChooseWindow;
import io.faultline.protocol.SwapCacheMessage.ReadWindow;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.SwapFault;
import java.util.HashMap;
import java.util.Map;

/**
 * Stops a miss between the loads and the stores of {@code swapin_nr_pages}. The hits change only by
 * {@code atomic_inc} and {@code atomic_xchg}, so none is lost. {@code prev_offset} and {@code
 * last_readahead_pages} are loaded and stored separately, so an update of those can be.
 *
 * <p>The statistics decide as usual. The two stores are then undone until the thread continues.
 *
 * <p>Source: mm/swap_state.c, 6.12 and 7.3 [V].
 */
final class SwapinNrPagesSplit implements Split {

  /** What a miss has loaded. */
  private record Loaded(int hits, long offset, int window) {}

  /** By task, until it reaches the stop. */
  private final Map<Integer, Stop> stops = new HashMap<>();

  /** By task, until it stores. */
  private final Map<Integer, Loaded> loads = new HashMap<>();

  private final MachineState state;
  private final Arrivals arrivals;
  private final Holds holds;

  SwapinNrPagesSplit(MachineState state, Arrivals arrivals, Holds holds) {
    this.state = state;
    this.arrivals = arrivals;
    this.holds = holds;
  }

  @Override
  public Object beforeDelivery(Letter letter) {
    if (letter.message() instanceof ChooseWindow miss
        && Arrivals.hasPoints(miss.fault())
        && scope(miss.fault()).heuristic() == HitsHeuristic.BY_SLOTS) {
      SwapFault fault = miss.fault();
      Stop stop = holds.plan(arrivals.readingHits(fault, PreemptionPoint.ATOMIC_SET));
      if (stop != null) {
        ReadaheadState shared = scope(fault).state();
        stops.put(fault.task(), stop);
        loads.put(
            fault.task(),
            new Loaded(shared.hits(), shared.previousPosition(), shared.lastWindow()));
      }
    }
    return letter.message();
  }

  @Override
  public void afterDelivery(Object message) {
    if (message instanceof ChooseWindow miss) {
      Loaded loaded = loads.get(miss.fault().task());
      if (loaded != null) {
        ReadaheadState shared = scope(miss.fault()).state();
        shared.set(shared.hits(), loaded.offset(), loaded.window());
        scope(miss.fault()).observed().changed(0);
      }
    }
  }

  @Override
  public boolean admits(Letter letter) {
    if (letter.message() instanceof ReadWindow read) {
      Stop stop = stops.remove(read.fault().task());
      if (stop != null && !holds.reach(stop, letter)) {
        return false;
      }
      Loaded loaded = loads.remove(read.fault().task());
      if (loaded != null) {
        store(read, loaded);
      }
    }
    return true;
  }

  private void store(ReadWindow read, Loaded loaded) {
    ReadaheadState shared = scope(read.fault()).state();
    boolean storesOffset = loaded.hits() == 0;
    if (shared.lastWindow() != loaded.window()
        || (storesOffset && shared.previousPosition() != loaded.offset())) {
      holds.updateLost();
    }
    long offset = storesOffset ? SwapEntry.slot(read.fault().entry()) : shared.previousPosition();
    shared.set(shared.hits(), offset, read.window());
    scope(read.fault()).observed().changed(0);
  }

  private ReadaheadScope scope(SwapFault fault) {
    return state.scopes.all.get(state.scopes.of(fault.task(), fault.vma()));
  }
}
