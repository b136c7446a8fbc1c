package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.Requester.Caller;
import io.faultline.protocol.WorkloadMessage.ImageFits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A {@code shrink_all_memory} under way: one reclaim for each processor, with a common goal. A
 * frame that one of them isolates counts as leaving until it is freed or found to be in use, so
 * that together they choose no more frames than have to leave.
 */
final class Shrinking implements Requester {

  private final ShrinkAllMemory owner;
  private final long imagePages;
  private final ActorRef<? super ImageFits> replyTo;
  private final Frames frames;
  private final List<ReclaimJob> resting = new ArrayList<>();
  private int working;
  private boolean outOfSlots;
  private boolean choseAfresh;

  Shrinking(
      ShrinkAllMemory owner,
      long imagePages,
      int cpus,
      ActorRef<? super ImageFits> replyTo,
      Frames frames) {
    this.owner = owner;
    this.imagePages = imagePages;
    this.replyTo = replyTo;
    this.frames = frames;
    this.working = cpus;
  }

  @Override
  public void batchEnded(ReclaimJob job) {
    owner.batchEnded(job, this);
  }

  @Override
  public void finished(ReclaimJob job) {
    owner.finished(job, this);
  }

  @Override
  public Caller caller() {
    return Caller.HIBERNATION;
  }

  @Override
  public String name(IntFunction<String> names) {
    return "the hibernation";
  }

  @Override
  public boolean isSatisfied(ReclaimJob job) {
    return fits();
  }

  /** The actor that asked for the image. */
  ActorRef<? super ImageFits> replyTo() {
    return replyTo;
  }

  /** Whether the frames in use fit into the image. */
  boolean fits() {
    return frames.used() <= imagePages;
  }

  /** Whether more frames have to leave than are leaving. */
  @Override
  public boolean wantsMore() {
    return frames.staying() > imagePages;
  }

  /** Frames in use beyond the size of the image. */
  long excess() {
    return Math.max(0, frames.used() - imagePages);
  }

  void rest(ReclaimJob job) {
    job.enter(new ReclaimState.AwaitingWrites(false, false));
    resting.add(job);
    working--;
  }

  /** Whether every reclaim waits. */
  boolean allRest() {
    return working == 0;
  }

  /**
   * Forgets which frames were chosen to leave but stayed: those met under writeback are on the
   * active list, which is not aged while enough frames are chosen.
   *
   * @return whether another round may help: false if nothing was reclaimed since the last call
   */
  boolean choosesAfresh() {
    boolean first = !choseAfresh;
    choseAfresh = true;
    frames.allStay();
    return first;
  }

  /** A round has reclaimed something. */
  void gained() {
    choseAfresh = false;
  }

  /** Removes and returns the waiting reclaims, in the order in which they began to wait. */
  List<ReclaimJob> wake() {
    List<ReclaimJob> woken = List.copyOf(resting);
    resting.clear();
    working += woken.size();
    return woken;
  }

  @Override
  public void gotNoSlot() {
    outOfSlots = true;
  }

  boolean outOfSlots() {
    return outOfSlots;
  }
}
