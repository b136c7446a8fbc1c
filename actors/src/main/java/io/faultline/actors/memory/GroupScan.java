package io.faultline.actors.memory;

/** One call of {@code shrink_lruvec}, which takes batches from the lists of one cgroup. */
public final class GroupScan {

  /** Whether the last batch was taken from an active list. */
  public boolean agingActive;

  /** Whether the last batch was taken from a list of file pages. */
  public boolean ofFiles;

  /** The page table walks that VMAs have not answered yet. */
  public int walksAwaited;

  /** The young pages of the VMA that it walks at present. */
  public int promoting;

  /** Whether the scan has skipped dirty file pages that are not being written. */
  public boolean wakesFlusher;

  /** The pages of the last batch that count as {@link IsolatedPages}. */
  int isolated;

  /** False if {@link LruLocks} counts the last batch as a part of a later one. */
  boolean batchTakesLock = true;

  private boolean running;
  private long reclaimed;
  private boolean batchSubmitted;
  private boolean plugged;

  GroupScan() {}

  void begin() {
    running = true;
    wakesFlusher = false;
    reclaimed = 0;
  }

  void end() {
    running = false;
  }

  boolean isRunning() {
    return running;
  }

  void addReclaimed(int pages) {
    reclaimed += pages;
  }

  /** The pages that the scan has freed. */
  public long reclaimed() {
    return reclaimed;
  }

  void batchTaken() {
    batchSubmitted = false;
  }

  void writeSubmitted() {
    batchSubmitted = true;
    plugged = true;
  }

  /** Whether a write went to a drive since the last batch was taken from a list. */
  boolean batchSubmitted() {
    return batchSubmitted;
  }

  boolean isPlugged() {
    return plugged;
  }

  /** Ends the plug that the writes of a scan share. Returns whether there were any. */
  boolean finishPlug() {
    boolean any = plugged;
    plugged = false;
    return any;
  }
}
