package io.faultline.study.fault;

import io.faultline.actors.machine.MachineView;
import io.faultline.actors.observe.LedgerEntry;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.study.fault.Fault.Kind;
import io.faultline.study.fault.ObservedFault.Entry;
import io.faultline.study.fault.Rivalry.Blame;
import io.faultline.study.fault.Rivalry.Deed;
import io.faultline.study.output.Figures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remembers who has last changed each readahead state, and chooses the rivals of a fault. */
final class Rivals {
  /** A diagram has at most this many faults of other tasks. */
  static final int MOST = 3;

  private static final int REMEMBERED_FAULTS = 64;

  /** The last changes of one readahead state. */
  private static final class History {
    @Nullable Entry moved;

    /** The last decision that spent hits. The windows after it inherit a part of its size. */
    @Nullable Entry opened;

    /** By ledger row: its last hit. */
    final Map<Integer, Entry> earned = new HashMap<>();

    /** By ledger row: the last decision of another task that spent its hits since its own. */
    final Map<Integer, Entry> robbed = new HashMap<>();

    /**
     * The same for the time before its own last decision, which therefore chose a smaller window.
     */
    final Map<Integer, Optional<Entry>> robbedEarlier = new HashMap<>();
  }

  private final MachineView view;
  private final Map<String, History> histories = new HashMap<>();
  private final ArrayDeque<ObservedFault> recent = new ArrayDeque<>();
  private final @Nullable ObservedFault[] previous;
  private final @Nullable Blame[] blames;

  Rivals(MachineView view) {
    this.view = view;
    previous = new ObservedFault[view.threads()];
    blames = new Blame[view.threads()];
  }

  void began(ObservedFault fault) {
    blames[fault.thread] = null;
    recent.addFirst(fault);
    if (recent.size() > REMEMBERED_FAULTS) {
      recent.removeLast();
    }
  }

  /** A fault has used its readahead state. */
  void used(Entry entry, ReadaheadEvent event) {
    ObservedFault fault = entry.fault();
    History history =
        histories.computeIfAbsent(
            fault.counter.actor() + "/" + fault.counter.index(), any -> new History());
    int row = view.row(fault.thread);
    LedgerEntry.Spent decision = fault.decision;
    if (event instanceof ReadaheadEvent.Hit hit && hit.flagged()) {
      history.earned.put(row, entry);
    } else if (event instanceof ReadaheadEvent.WindowChosen && decision != null) {
      fault.previousWindow = event.before().map(ReadaheadEvent.State::window).orElse(0);
      blames[fault.thread] = blame(fault, event, decision, history);
      if (decision.hits() > 0) {
        history.opened = entry;
      }
      history.robbedEarlier.put(row, Optional.ofNullable(history.robbed.remove(row)));
      decision.taken().keySet().stream()
          .filter(earner -> earner != row)
          .forEach(earner -> history.robbed.put(earner, entry));
    }
    if (!position(event.before()).equals(position(event.after()))) {
      history.moved = entry;
    }
  }

  private static Optional<Long> position(Optional<ReadaheadEvent.State> state) {
    return state.map(ReadaheadEvent.State::position);
  }

  private @Nullable Blame blame(
      ObservedFault fault, ReadaheadEvent miss, LedgerEntry.Spent decision, History history) {
    int row = view.row(fault.thread);
    Entry moved = history.moved;
    // A thread's own state keeps its hits and its position, whatever happens to the shared ones.
    boolean hasOwn = fault.choice().flatMap(fault::ownBefore).isPresent();
    // Swapoff moves the position too, but has no fault.
    if (!hasOwn
        && fault.hidden
        && moved != null
        && moved.fault().thread != fault.thread
        && position(moved.state()).equals(position(miss.before()))) {
      return new Blame(Deed.OVERWROTE_POSITION, moved, () -> overwritten(fault, moved));
    }
    Optional<Entry> robbery = history.robbedEarlier.getOrDefault(row, Optional.empty());
    if (!hasOwn && fault.kinds.contains(Kind.LOST) && robbery.isPresent()) {
      return new Blame(
          Deed.SPENT_HITS, robbery.get(), () -> spent(fault, robbery.get(), "its previous window"));
    }
    Entry lastRobbery = history.robbed.get(row);
    if (!hasOwn && lastRobbery != null) {
      return new Blame(
          Deed.SPENT_HITS, lastRobbery, () -> spent(fault, lastRobbery, "this window"));
    }
    if (hasOwn && fault.choice().flatMap(Entry::own).orElseThrow().window() == decision.window()) {
      return null;
    }
    for (Map.Entry<Integer, Integer> taken : decision.taken().entrySet()) {
      Entry hit = history.earned.get(taken.getKey());
      if (decision.stolen() && hit != null) {
        return new Blame(
            Deed.EARNED_HITS,
            hit,
            () ->
                "%s earned %s that opened this window of %s."
                    .formatted(
                        hit.fault().access.task(),
                        Figures.count(taken.getValue(), "hit"),
                        fault.access.task()));
      }
    }
    Entry opened = history.opened;
    if (decision.stolen()
        && decision.hits() == 0
        && opened != null
        && opened.fault().thread != fault.thread) {
      return new Blame(
          Deed.EARNED_HITS,
          opened,
          () ->
              "%s opened the shared window to %s. It only shrinks by half at each miss, so %s gets %s without any hit."
                  .formatted(
                      opened.fault().access.task(),
                      Figures.count(
                          Objects.requireNonNull(opened.fault().decision).window(), "page"),
                      fault.access.task(),
                      Figures.count(decision.window(), "page")));
    }
    return null;
  }

  private String overwritten(ObservedFault fault, Entry moved) {
    String own =
        fault.counter.byAddresses()
            ? "page " + fault.access.index()
            : "slot " + Objects.requireNonNull(fault.page).slot();
    return "%s overwrote the position with %s. The miss of %s at %s is next to its previous one, but now looks random, so it reads one page."
        .formatted(
            moved.fault().access.task(),
            view.position(fault.counter, position(moved.state()).orElseThrow(), fault.access.vma()),
            fault.access.task(),
            own);
  }

  private String spent(ObservedFault fault, Entry robbery, String window) {
    int hits =
        Objects.requireNonNull(robbery.fault().decision)
            .taken()
            .getOrDefault(view.row(fault.thread), 0);
    return "%s spent %s that %s had earned for %s."
        .formatted(
            robbery.fault().access.task(), Figures.count(hits, "hit"), fault.access.task(), window);
  }

  /**
   * Chooses the faults that a diagram shows with one that has ended. The one to blame comes first,
   * then the nearest of each other task, and those that share the state before those that do not.
   */
  Rivalry ended(ObservedFault fault) {
    ObservedFault before = previous[fault.thread];
    previous[fault.thread] = fault;
    Blame blame = blames[fault.thread];
    Map<Integer, ObservedFault> rivals = new LinkedHashMap<>();
    if (blame != null) {
      rivals.put(blame.entry().fault().thread, blame.entry().fault());
    }
    long since = before == null ? fault.nanos : before.nanos;
    recent.stream()
        .filter(
            other ->
                other.thread != fault.thread && (!other.hasEnded() || other.endNanos() >= since))
        .sorted(
            Comparator.comparing((ObservedFault other) -> !other.counter.isSameAs(fault.counter))
                .thenComparing(other -> other.number > fault.number)
                .thenComparingLong(other -> Math.abs(other.number - fault.number)))
        .forEachOrdered(other -> rivals.putIfAbsent(other.thread, other));
    List<ObservedFault> shown = new ArrayList<>(List.of(fault));
    if (before != null && !rivals.isEmpty()) {
      shown.add(before);
    }
    rivals.values().stream().limit(MOST).forEach(shown::add);
    return new Rivalry(fault, shown, blame);
  }
}
