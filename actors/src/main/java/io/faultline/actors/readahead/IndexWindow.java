package io.faultline.actors.readahead;

/**
 * One task's readahead window by file index, for {@code patches.shmem-index-readahead}.
 *
 * <p>This class mirrors docs/findings/index-readahead/shmem-index-readahead.patch.
 */
public final class IndexWindow {

  /** One hit opens a window that reaches this many pages beyond the miss. */
  private static final int NEAR = 3;

  private static final int MAX_DISTANCE = 64;

  private int previous;

  /** The sum of the short steps since the last miss. Each page of it counts as a hit. */
  private int distance;

  private int window;
  private boolean backward;

  /** Notes a swap-in of any tmpfs object, whether or not it finds its page in the swap cache. */
  public void step(int index) {
    int step = index - previous;
    boolean near = Math.abs(step) <= NEAR;
    previous = index;
    backward = near && step < 0;
    if (near) {
      distance = Math.max(-MAX_DISTANCE, Math.min(distance + step, MAX_DISTANCE));
    }
  }

  /**
   * Spends the hits on the last swap-in, which has missed.
   *
   * @return the number of pages to read after the missed one, or before it if negative
   */
  public int missed(int pageCluster) {
    window =
        SwapinNrPages.pages(
            0,
            0,
            Math.abs(distance),
            1 << Math.min(pageCluster, VmaReadahead.ORDER_CEILING),
            window);
    distance = 0;
    return backward ? 1 - window : window - 1;
  }
}
