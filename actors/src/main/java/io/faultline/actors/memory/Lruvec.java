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

  /**
   * Continues from the lists of another machine, whose pages were all pushed out.
   *
   * @param even whether the youngest generation has an even number; one is added if it has not
   */
  default void resume(Lruvec pushedOut, boolean even) {}

  /**
   * Takes a page off its list while a scan chooses. Only a policy with {@link
   * LruTraits#batchesPerCpu} needs this.
   *
   * @return the place of the page, for {@link #unhide}
   */
  default int hide(int frame) {
    throw new UnsupportedOperationException("no page of this LRU waits in a per-CPU batch");
  }

  /** Puts a hidden page back, at the head of the place that it had. */
  default void unhide(int frame, int place) {
    throw new UnsupportedOperationException("no page of this LRU waits in a per-CPU batch");
  }
}
