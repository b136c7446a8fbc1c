package io.faultline.actors.cpu;

/**
 * The TLB shootdowns that reclaim has sent.
 *
 * @param count the flushes that had at least one other CPU as a target
 * @param interrupts the inter-processor interrupts, one for each target
 * @param senderNanos the CPU time that the senders waited
 * @param targetNanos the CPU time that the interrupts took from the targets
 */
public record Shootdowns(long count, long interrupts, long senderNanos, long targetNanos) {

  /** Those that were sent after an earlier reading. */
  public Shootdowns since(Shootdowns earlier) {
    return new Shootdowns(
        count - earlier.count,
        interrupts - earlier.interrupts,
        senderNanos - earlier.senderNanos,
        targetNanos - earlier.targetNanos);
  }
}
