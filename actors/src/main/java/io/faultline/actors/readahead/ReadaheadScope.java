package io.faultline.actors.readahead;

import io.faultline.actors.observe.HitLedger;
import io.faultline.actors.observe.WindowHistogram;
import io.faultline.protocol.ReadaheadMessage;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.observation.ReadaheadEvent;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the tasks of one scope share: a heuristic, what it remembers, and what it decided. */
public final class ReadaheadScope {

  private final ReadaheadHeuristic heuristic;
  private ReadaheadState state;
  private final WindowHistogram windows;
  private final HitLedger ledger;
  private @Nullable FaultContexts contexts;
  private long unearnedHits;
  private long swappedOut;
  private @Nullable CollapseWatch watch;

  /**
   * A scope in a given state.
   *
   * @param heuristic decides the windows
   * @param state what it remembers
   * @param windows counts the decisions
   * @param ledger follows the hits, in its one counter
   */
  public ReadaheadScope(
      ReadaheadHeuristic heuristic,
      ReadaheadState state,
      WindowHistogram windows,
      HitLedger ledger) {
    this.heuristic = heuristic;
    this.state = state;
    this.windows = windows;
    this.ledger = ledger;
    this.unearnedHits = state.hits();
    ledger.restarted(0, state.hits());
  }

  /** Decides the windows. */
  public ReadaheadHeuristic heuristic() {
    return heuristic;
  }

  /** What the heuristic remembers. */
  public ReadaheadState state() {
    return state;
  }

  /** The state as observers get it; empty if a user's actor keeps it. */
  public Optional<ReadaheadEvent.State> observed() {
    return heuristic instanceof RelayedWindows
        ? Optional.empty()
        : Optional.of(
            new ReadaheadEvent.State(state.hits(), state.previousPosition(), state.lastWindow()));
  }

  /** The state that the proposed patch keeps for a thread in this scope; empty if there is none. */
  public Optional<ProposedReadahead.Own> own(int thread) {
    return heuristic instanceof ProposedReadahead proposed
        ? proposed.own(state, thread)
        : Optional.empty();
  }

  /** Counts the decisions. */
  public WindowHistogram windows() {
    return windows;
  }

  /** Who earned and who spent the hits. */
  public HitLedger ledger() {
    return ledger;
  }

  /** Hits that no task earned: those at the start, and what swapoff's variants made of them. */
  public long unearnedHits() {
    return unearnedHits;
  }

  /** Describes each fault to the heuristic from now on, if it wants to see them. */
  public void describeFaultsWith(FaultContexts source) {
    contexts = GuardedHeuristic.author(heuristic) instanceof FaultAwareHeuristic ? source : null;
  }

  /** Announces the fault for which the heuristic is called next. */
  void handles(SwapFault fault) {
    if (contexts != null) {
      handles(contexts.of(fault, ledger.now()));
    }
  }

  /** The same for one of several hits in a row. */
  void handles(ReadaheadMessage.Hits hits, int index) {
    if (contexts != null) {
      SwapFault first = hits.run().fault();
      SwapFault fault =
          new SwapFault(
              first.task(),
              first.cpu(),
              first.vma(),
              first.page() + index,
              hits.run().entries()[index],
              first.cause(),
              first.replyTo());
      handles(contexts.of(fault, hits.times()[index]));
    }
  }

  private void handles(FaultContext fault) {
    state.currentFault(fault);
    if (watch != null) {
      watch.handles(fault);
    }
  }

  /** Watches some tasks for a collapse from now on. */
  public CollapseWatch watch(CollapseWatch.Rules rules, int[] tasks) {
    watch = new CollapseWatch(rules, state, ledger, tasks);
    watch.swappedOut(swappedOut);
    return watch;
  }

  @Nullable CollapseWatch watch() {
    return watch;
  }

  /** Notes that the heuristic was told of pages that were written to swap. */
  void swappedOut(int pages) {
    swappedOut += pages;
    if (watch != null) {
      watch.swappedOut(pages);
    }
  }

  /** Forgets everything but what it decided. */
  void forget() {
    restart(heuristic.newState());
  }

  /** Replaces the state with a new one of the same heuristic. No fault may be under way. */
  public void restart(ReadaheadState fresh) {
    unearnedHits += fresh.hits() - state.hits();
    state = fresh;
    swappedOut = 0;
    ledger.restarted(0, fresh.hits());
  }

  /**
   * Starts from a state that was found.
   *
   * @param hits hits not spent yet, at least 0
   * @param previousPosition position of the last miss without hits
   * @param lastWindow last window in pages, at least 0
   */
  public void startFrom(int hits, long previousPosition, int lastWindow) {
    unearnedHits += hits - state.hits();
    state.set(hits, previousPosition, lastWindow);
    ledger.restarted(0, hits);
  }

  /** Makes the hits a given number, whatever was earned. */
  void give(int hits) {
    unearnedHits += hits - state.hits();
    state.set(hits, state.previousPosition(), state.lastWindow());
    ledger.changed(0, hits);
  }
}
