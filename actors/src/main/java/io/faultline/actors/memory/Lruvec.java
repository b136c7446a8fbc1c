package io.faultline.actors.memory;

/** The LRU lists of one cgroup ({@code struct lruvec}). Only their policy knows their layout. */
public interface Lruvec {

  /** The file pages or the anonymous pages on the lists. */
  int pages(boolean file);

  /** Those of them that {@code /proc/meminfo} counts as active. */
  int activePages(boolean file);

  /** Lists an anonymous page before the machine starts, where reclaim looks first. */
  void layOut(int frame);

  /** Notes that pages were evicted before the machine started. */
  default void evictedBeforeStart() {}

  /** The push-out is over. The experiment's seed decides what it has left to chance. */
  default void pushedOut(long seed) {}

  /**
   * Continues from the lists of another machine, whose pages were all pushed out.
   *
   * @param even whether the youngest generation has an even number; one is added if it has not
   */
  default void resume(Lruvec pushedOut, boolean even) {}

  /**
   * Moves a page to the head of the list that it belongs on. Only a policy with {@link
   * LruTraits#batchesPerCpu} needs this method and the following ones.
   */
  default void moveToHead(int frame) {
    throw new UnsupportedOperationException("no page of this LRU waits in a per-CPU batch");
  }

  /** Whether a page belongs on another list than the one that it is on. */
  default boolean isMisplaced(int frame) {
    return false;
  }

  /** Calls {@link FrameList#landDrained} for each list. */
  default void landDrained() {}

  /** Hides the floating pages while a scan chooses, and returns their number. */
  default int hideFloating() {
    return 0;
  }

  /** Puts them back at the heads of their lists. They have not aged. */
  default void showFloating() {}
}
