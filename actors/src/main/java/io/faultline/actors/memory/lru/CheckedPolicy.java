package io.faultline.actors.memory.lru;

import io.faultline.config.Watchdog;
import io.faultline.protocol.PolicyFailure;
import java.util.function.IntPredicate;

/** Holds a user's policy to its rules. A failure names the class and the method. */
public final class CheckedPolicy implements EvictionPolicy {

  /** How often a policy may spare each of its pages while it sees no use of any. */
  private static final int MOST_ROUNDS = 32;

  private static final int LEAST_SPARED = 1024;

  private final EvictionPolicy user;
  private final IntPredicate isQueued;
  private int pages;
  private long sparedInARow;

  /**
   * A policy without pages.
   *
   * @param isQueued whether any number is the frame of a page that is queued in this policy
   */
  public CheckedPolicy(EvictionPolicy user, IntPredicate isQueued) {
    this.user = user;
    this.isQueued = isQueued;
  }

  @Override
  public void added(int frame, int refaultDistance) {
    Watchdog.nextCall();
    pages++;
    try {
      user.added(frame, refaultDistance);
    } catch (Exception | Error e) {
      throw PolicyFailure.thrown(user, "added", e);
    }
  }

  @Override
  public int nextCandidate() {
    Watchdog.nextCall();
    int frame;
    try {
      frame = user.nextCandidate();
    } catch (Exception | Error e) {
      throw PolicyFailure.thrown(user, "nextCandidate", e);
    }
    if (!isQueued.test(frame)) {
      throw new PolicyFailure(
          user,
          "nextCandidate",
          "returned "
              + frame
              + ", but it must return a queued frame: one that was added or put back, and has not"
              + " been returned or removed since");
    }
    return frame;
  }

  @Override
  public void putBack(int frame) {
    try {
      user.putBack(frame);
    } catch (Exception | Error e) {
      throw PolicyFailure.thrown(user, "putBack", e);
    }
  }

  @Override
  public void removed(int frame) {
    Watchdog.nextCall();
    pages--;
    try {
      user.removed(frame);
    } catch (Exception | Error e) {
      throw PolicyFailure.thrown(user, "removed", e);
    }
  }

  @Override
  public boolean evicts(int frame, boolean referenced) {
    boolean evicts;
    try {
      evicts = user.evicts(frame, referenced);
    } catch (Exception | Error e) {
      throw PolicyFailure.thrown(user, "evicts", e);
    }
    sparedInARow = evicts || referenced ? 0 : sparedInARow + 1;
    if (sparedInARow > Math.max(LEAST_SPARED, (long) MOST_ROUNDS * pages)) {
      throw new PolicyFailure(
          user,
          "evicts",
          "spared "
              + sparedInARow
              + " unreferenced candidates in a row, but it must evict one within "
              + MOST_ROUNDS
              + " rounds through its pages");
    }
    return evicts;
  }

  @Override
  public void accessed(int frame) {
    Watchdog.nextCall();
    sparedInARow = 0;
    try {
      user.accessed(frame);
    } catch (Exception | Error e) {
      throw PolicyFailure.thrown(user, "accessed", e);
    }
  }
}
