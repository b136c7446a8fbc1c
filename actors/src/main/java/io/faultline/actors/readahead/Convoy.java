package io.faultline.actors.readahead;

/**
 * Notices that several threads fault on the same stretch of a disk, for {@link Lookahead}. Their
 * pages alternate there if they were evicted together. If each followed its own {@link Trail}, the
 * disk would pass over that stretch once for every thread.
 */
final class Convoy {

  /** A convoy reads aligned blocks of so many slots, so that its requests leave no gaps. */
  static final int BLOCK = 32;

  // Another thread's fault nearby is strong evidence, and one elsewhere is some against it.
  private static final int NEARBY = 32;
  private static final int ELSEWHERE = 16;
  private static final int MOST_EVIDENCE = 256;

  private int lastTask = -1;
  private int lastSlot;
  private int evidence;

  /** Whether a fault lies in another block than the previous one. */
  boolean entersBlock(Fault fault) {
    return fault.slot() / BLOCK != lastSlot / BLOCK;
  }

  /**
   * Notes a fault, and returns whether threads move together.
   *
   * @param mayJoin false for a random reader in full memory, which meets others only by chance
   */
  boolean includes(Fault fault, boolean mayJoin) {
    if (lastTask == fault.task() || lastTask == -1) {
      evidence--;
    } else if (Math.abs(fault.slot() - lastSlot) > BLOCK) {
      evidence -= ELSEWHERE;
    } else if (mayJoin) {
      evidence += NEARBY;
    }
    evidence = Math.min(Math.max(0, evidence), MOST_EVIDENCE);
    lastTask = fault.task();
    lastSlot = fault.slot();
    return evidence > 0;
  }
}
