package io.faultline.actors.readahead;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.CpusMessage.HitsCounted;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.PolicyFailure;
import io.faultline.protocol.ReadaheadMessage;
import io.faultline.protocol.ReadaheadMessage.AddHit;
import io.faultline.protocol.ReadaheadMessage.ChooseWindow;
import io.faultline.protocol.ReadaheadMessage.CountHits;
import io.faultline.protocol.ReadaheadMessage.Forget;
import io.faultline.protocol.ReadaheadMessage.Hit;
import io.faultline.protocol.ReadaheadMessage.Hits;
import io.faultline.protocol.ReadaheadMessage.SetHitsToLastWindow;
import io.faultline.protocol.ReadaheadMessage.SwappedOut;
import io.faultline.protocol.ReadaheadMessage.UnusedDropped;
import io.faultline.protocol.SwapCacheMessage.ReadWindow;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.VmaMessage.PlaceWindow;
import org.jspecify.annotations.Nullable;

/**
 * Swap readahead state that the faulting tasks of one scope share: its hits open the windows of
 * later misses. The kernel has one for the whole system.
 */
public final class ReadaheadStatistics extends MachineActor<ReadaheadMessage> {

  private static final int LARGEST_ORDER = 30;

  private final ReadaheadScope scope;
  private final ReadaheadTracepoints trace;
  private final ReadaheadHeuristic heuristic;
  private final int pageCluster;
  private final boolean byAddresses;
  private final @Nullable HitCounterLine line;
  private ReadaheadState state;

  private ReadaheadStatistics(
      ReadaheadScope scope, int pageCluster, boolean byAddresses, @Nullable HitCounterLine line) {
    this.scope = scope;
    this.trace = new ReadaheadTracepoints(scope.ledger().trace(), fault -> scope.observed());
    this.line = line;
    this.heuristic = scope.heuristic();
    this.state = scope.state();
    this.pageCluster = Math.min(pageCluster, LARGEST_ORDER);
    this.byAddresses = byAddresses;
  }

  /**
   * Statistics that one scope shares.
   *
   * @param scope heuristic, state and counts, owned by this actor from now on
   * @param pageCluster base-2 logarithm of the largest window, at least 0; more than 30 counts as
   *     30
   * @param byAddresses whether windows lie around addresses rather than slots
   * @param line null unless the whole machine shares these statistics
   */
  public static ReadaheadStatistics create(
      ReadaheadScope scope, int pageCluster, boolean byAddresses, @Nullable HitCounterLine line) {
    return new ReadaheadStatistics(scope, pageCluster, byAddresses, line);
  }

  @Override
  protected void onMessage(ReadaheadMessage message) {
    state = scope.state(); // A restart replaces it.
    if (message instanceof Hit hit) {
      SwapFault fault = hit.fault();
      trace.begin(fault);
      scope.handles(fault);
      heuristic.hit(state, position(fault), hit.flagged());
      if (line != null && hit.flagged()) {
        line.hit(fault.cpu(), 1);
      }
      scope.ledger().found(0, fault.task(), hit.provider(), hit.flagged(), state.hits());
      watchHit(fault, fault.page(), fault.entry(), hit.flagged(), scope.ledger().now());
      trace.hit(fault, hit.flagged());
    } else if (message instanceof ChooseWindow miss) {
      trace.begin(miss.fault());
      if (miss.largest()) {
        chooseLargest(miss);
      } else {
        choose(miss);
      }
    } else if (message instanceof Hits hits) {
      count(hits);
    } else if (message instanceof ReadaheadMessage.Retried retried) {
      trace.begin(retried.fault());
      state.set(state.hits(), position(retried.fault()), state.lastWindow());
      trace.retried(retried.fault());
      CollapseWatch watch = scope.watch();
      if (watch != null) {
        watch.retried(retried.fault().task(), state.previousPosition());
      }
    } else if (message instanceof SwappedOut out) {
      heuristic.swappedOut(state, out.pages());
      scope.swappedOut(out.pages());
      scope.ledger().changed(0, state.hits());
    } else if (message instanceof UnusedDropped dropped) {
      heuristic.unusedDropped(state, dropped.pages());
      scope.ledger().changed(0, state.hits());
    } else if (message instanceof Forget) {
      scope.forget();
    } else if (message instanceof AddHit) {
      scope.give(state.hits() + 1);
    } else if (message instanceof SetHitsToLastWindow) {
      scope.give(state.lastWindow());
    } else if (message instanceof CountHits count) {
      count.replyTo().tell(new HitsCounted(state.hits()));
    } else {
      throw unhandled(message);
    }
  }

  private void count(Hits hits) {
    SwapFault first = hits.run().fault();
    if (line != null) {
      line.hit(first.cpu(), hits.times().length);
    }
    for (int i = 0; i < hits.times().length; i++) {
      scope.handles(hits, i);
      heuristic.hit(state, position(first.vma(), first.page() + i, hits.run().entries()[i]), true);
      scope.ledger().found(0, first.task(), hits.provider(), true, state.hits(), hits.times()[i]);
      watchHit(first, first.page() + i, hits.run().entries()[i], true, hits.times()[i]);
    }
  }

  private void watchHit(SwapFault fault, int page, long entry, boolean flagged, long nanos) {
    CollapseWatch watch = scope.watch();
    if (watch != null) {
      long where = byAddresses ? VirtualPages.of(fault.vma(), page) : entry;
      watch.found(fault.task(), where, flagged, state.previousPosition(), nanos);
    }
  }

  int pageCluster() {
    return pageCluster;
  }

  long position(SwapFault fault) {
    return position(fault.vma(), fault.page(), fault.entry());
  }

  private long position(int vma, int page, long entry) {
    return byAddresses ? VirtualPages.of(vma, page) : SwapEntry.slot(entry);
  }

  private void choose(ChooseWindow miss) {
    SwapFault fault = miss.fault();
    long previous =
        heuristic instanceof ProposedReadahead proposed
            ? proposed.comesFrom(state, fault.task())
            : state.previousPosition();
    int hits = state.hits();
    scope.handles(fault);
    int window = heuristic.window(state, position(fault), pageCluster);
    long stride = heuristic.stride(state);
    int behind = heuristic.behind(state);
    check(window, stride, behind);
    if (pageCluster > 0) {
      scope.windows().count(fault.task(), fault.entry(), window, hits - state.hits());
    } else { // the heuristics of October 2012 spend their hits even so
      scope.windows().spent(fault.task(), hits - state.hits());
    }
    int counted = pageCluster > 0 ? window : 0;
    boolean stolen = scope.ledger().decided(0, fault.task(), counted, state.hits());
    CollapseWatch watch = scope.watch();
    if (watch != null) {
      long where = byAddresses ? position(fault) : fault.entry();
      watch.missed(fault.task(), where, window, stride, behind, state.previousPosition());
    }
    trace.chose(fault, window, stolen);
    if (byAddresses) {
      answer(
          fault, fault.replyTo(), new PlaceWindow(fault, window, previous, stride, behind, stolen));
    } else {
      answer(fault, miss.replyTo(), new ReadWindow(fault, window, stride, behind, stolen));
    }
  }

  /** Answers a miss when its CPU has the cache line of the counter. */
  private <T> void answer(SwapFault fault, ActorRef<T> receiver, T window) {
    if (line == null || pageCluster == 0) {
      receiver.tell(window);
    } else {
      line.miss(fault.cpu(), receiver, window);
    }
  }

  /** A user's heuristic may return an impossible window: fail instead of reporting a result. */
  private void check(int window, long stride, int behind) {
    int largest = 1 << pageCluster;
    boolean placed = stride != 0;
    if (window < 1 || window > largest || (!placed && Integer.bitCount(window) != 1)) {
      throw new PolicyFailure(
          GuardedHeuristic.author(heuristic),
          "window",
          "chose a window of "
              + window
              + " pages, but it must be "
              + (placed ? "" : "a power of two ")
              + "from 1 to "
              + largest);
    }
    if (placed && (behind < 0 || behind >= window)) {
      throw new PolicyFailure(
          GuardedHeuristic.author(heuristic),
          "behind",
          "put "
              + behind
              + " pages of a window of "
              + window
              + " behind the faulting page, but that must be 0 to "
              + (window - 1));
    }
    if (stride < -ReadaheadHeuristic.LARGEST_STRIDE || stride > ReadaheadHeuristic.LARGEST_STRIDE) {
      throw new PolicyFailure(
          GuardedHeuristic.author(heuristic),
          "stride",
          "chose a stride of " + stride + " pages, but it must be at most 2^62");
    }
  }

  private void chooseLargest(ChooseWindow miss) {
    SwapFault fault = miss.fault();
    int window = 1 << pageCluster;
    if (pageCluster > 0) {
      scope.windows().count(fault.task(), fault.entry(), window, 0);
      scope.ledger().decided(0, fault.task(), window, state.hits());
    }
    trace.chose(fault, window, false);
    if (byAddresses) {
      fault.replyTo().tell(new PlaceWindow(fault, window, state.previousPosition(), 0, 0, false));
    } else {
      miss.replyTo().tell(new ReadWindow(fault, window, 0, 0, false));
    }
  }
}
