package io.faultline.actors.vma;

import io.faultline.protocol.SwapFault.Cause;
import io.faultline.protocol.TaskMessage.Served;

/** Swapoff brings a page in. Its walk continues afterwards, unless there is no memory. */
final class UnuseFault extends FaultInProgress {

  private final UnuseVma unuseVma;
  private final UnuseWalk walk;

  UnuseFault(UnuseVma unuseVma, VmaThread thread, UnuseWalk walk, int page) {
    super(thread, page, FaultState.SWAPPING_IN);
    this.unuseVma = unuseVma;
    this.walk = walk;
  }

  UnuseWalk walk() {
    return walk;
  }

  @Override
  Cause cause() {
    return Cause.UNUSE;
  }

  @Override
  boolean mayBeRefused() {
    return true;
  }

  @Override
  boolean mapsFolios() {
    return false;
  }

  @Override
  boolean poisons() {
    return true;
  }

  @Override
  boolean isRead() {
    return false;
  }

  @Override
  void slept(long wakeUpNanos) {
    // It has no lock to take again, and the model gives its waking no cost.
  }

  @Override
  void countMajor() {
    // The kernel counts no fault for swapoff.
  }

  @Override
  void map(SwappedIn page) {
    unuseVma.unused(this, page);
  }

  @Override
  void refused(SwappedIn page) {
    unuseVma.unusedInVain(this, page);
  }

  @Override
  void fail(Served served) {
    unuseVma.skip(this);
  }
}
