package io.faultline.actors.readahead;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Faultline's own proposal, {@code patches.proposed-readahead}. Each task runs the kernel's
 * heuristic on its own faults too. It uses the shared window if that is larger, as long as its
 * readahead pays off. With one thread, the two windows are equal.
 *
 * <p>This class mirrors docs/findings/thread-window/swap-readahead.patch.
 */
public final class ProposedReadahead implements FaultAwareHeuristic {

  /** One hit pays for this many pages of readahead. */
  private static final int HIT_WORTH = 8;

  /** A task with this many unpaid pages uses only its own window. */
  private static final int DEBT_LIMIT = 512;

  /** {@code current->swap_ra}. Only the task's own faults use it, and they come one at a time. */
  private static final class OfTask {
    /** The shared state of its last miss. */
    @Nullable ReadaheadState shared;

    long previous;
    int hits;
    int window;
    int debt;
  }

  /**
   * A copy of a thread's own state.
   *
   * @param inDebt whether it has left too much readahead unused to borrow the shared window
   */
  public record Own(int hits, long position, int window, boolean inDebt) {}

  private final HitsHeuristic kernels;
  private final List<OfTask> tasks;

  /** The heuristic for all scopes of one machine. */
  public ProposedReadahead(int tasks) {
    this(HitsHeuristic.BY_SLOTS, Stream.generate(OfTask::new).limit(tasks).toList());
  }

  private ProposedReadahead(HitsHeuristic kernels, List<OfTask> tasks) {
    this.kernels = kernels;
    this.tasks = tasks;
  }

  @Override
  public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
    int shared = kernels.window(state, position, pageCluster);
    int largest =
        1 << (seesEveryHit() ? Math.min(pageCluster, VmaReadahead.ORDER_CEILING) : pageCluster);
    OfTask own = tasks.get(fault.task());
    own.window =
        own.shared == state
            ? SwapinNrPages.pages(own.previous, position, own.hits, largest, own.window)
            : shared;
    own.shared = state;
    own.previous = position;
    own.hits = 0;

    boolean borrows = own.debt < DEBT_LIMIT && fault.backing() != FaultContext.Backing.ZSWAP;
    int window = borrows ? Math.max(own.window, shared) : own.window;
    own.debt = Math.min(own.debt + window - 1, 2 * DEBT_LIMIT);
    return window;
  }

  @Override
  public void hit(ReadaheadState state, long position, boolean flagged, FaultContext fault) {
    kernels.hit(state, position, flagged);
    OfTask own = tasks.get(fault.task());
    if (flagged) {
      own.debt = Math.max(0, own.debt - HIT_WORTH);
    }
    if (own.shared == state) {
      own.hits += flagged ? 1 : 0;
      own.previous = seesEveryHit() ? position : own.previous;
    }
  }

  /** The thread's own state; empty unless its last miss used this shared state. */
  public Optional<Own> own(ReadaheadState state, int task) {
    OfTask own = tasks.get(task);
    return own.shared == state
        ? Optional.of(new Own(own.hits, own.previous, own.window, own.debt >= DEBT_LIMIT))
        : Optional.empty();
  }

  /** A task's direction is judged from its own position. */
  @Override
  public ReadaheadState newState(int hits, long previousPosition, int lastWindow) {
    return new ReadaheadState(hits, previousPosition, lastWindow) {
      @Override
      long comesFrom() {
        OfTask own = tasks.get(currentFault().task());
        return own.shared == this ? own.previous : previousPosition();
      }
    };
  }

  @Override
  public boolean seesEveryHit() {
    return kernels.seesEveryHit();
  }

  @Override
  public ReadaheadHeuristic byAddresses() {
    return new ProposedReadahead(HitsHeuristic.BY_ADDRESSES, tasks);
  }

  /** What it does for a task that is alone. */
  ReadaheadHeuristic alone() {
    return kernels;
  }
}
