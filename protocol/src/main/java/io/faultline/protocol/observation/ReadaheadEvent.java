package io.faultline.protocol.observation;

import java.util.List;
import java.util.Optional;

/**
 * An observation of a readahead state. Its actor is {@code readahead}, or {@code readahead-N} if
 * there are several, or a VMA.
 */
public interface ReadaheadEvent extends Observation {
  /**
   * What the heuristic remembers.
   *
   * @param hits the unspent hits
   * @param position the slot or virtual page number that the next miss is compared with
   * @param window the last window in pages; 0 before the first
   */
  record State(int hits, long position, int window) {}

  /** The faulting task, such as {@code p.t}. */
  String task();

  /** The state that the task found; empty if a user's statistics actor keeps it. */
  Optional<State> before();

  /** The state that the task left; empty if a user's statistics actor keeps it. */
  Optional<State> after();

  /**
   * A task has found a page in the swap cache.
   *
   * @param flagged whether the page had the readahead flag, which earns a hit
   */
  record Hit(
      long nanos,
      String actor,
      String task,
      SwapPage page,
      boolean flagged,
      Optional<State> before,
      Optional<State> after)
      implements ReadaheadEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }

  /**
   * A task has missed a page, and gets a window.
   *
   * @param window the size in pages, which includes the missed one
   * @param stolen whether only the hits of other tasks opened the window
   */
  record WindowChosen(
      long nanos,
      String actor,
      String task,
      SwapPage page,
      int window,
      boolean stolen,
      Optional<State> before,
      Optional<State> after)
      implements ReadaheadEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }

  /**
   * A fault has looked its page up again after sleeping, which stores its address as the position.
   */
  record Retried(
      long nanos,
      String actor,
      String task,
      SwapPage page,
      Optional<State> before,
      Optional<State> after)
      implements ReadaheadEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }
}
