package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.WorkloadMessage.ImageFits;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code shrink_all_memory}: every processor reclaims, in rounds through all priorities, until the
 * frames in use fit into the image of a hibernation.
 */
final class ShrinkAllMemory {

  private static final Logger LOG = LoggerFactory.getLogger(ShrinkAllMemory.class);

  /**
   * Pages under writeback at which a processor waits: about as many as fit into a block queue of
   * 128 requests, whose writers sleep when it is full. Any value from 512 to 8192 gives the same
   * layout on swap.
   */
  private static final int QUEUE_PAGES = 2048;

  private final boolean logs;
  private final Frames frames;
  private final List<Group> groups;
  private final ReclaimJobs jobs;
  private final Reclaim reclaim;
  private final int retries;
  private @Nullable Shrinking underWay;

  /**
   * Nothing to shrink yet.
   *
   * @param retries fruitless rounds after which a processor gives up
   */
  ShrinkAllMemory(MemoryState state, ReclaimJobs jobs, Reclaim reclaim, int retries) {
    this.logs = state.logs();
    this.frames = state.frames();
    this.groups = state.groups();
    this.jobs = jobs;
    this.reclaim = reclaim;
    this.retries = retries;
  }

  /**
   * Begins.
   *
   * @param imagePages pages that the image holds
   * @param cpus processors that reclaim
   * @param replyTo is told when the frames in use fit into the image
   */
  void begin(long imagePages, int cpus, ActorRef<? super ImageFits> replyTo) {
    Shrinking begun = new Shrinking(this, imagePages, cpus, replyTo, frames);
    underWay = begun;
    for (int cpu = 0; cpu < cpus; cpu++) {
      reclaim.step(jobs.begin(begun, groups, Long.MAX_VALUE, cpu));
    }
  }

  void batchEnded(ReclaimJob job, Shrinking shrinking) {
    if (frames.underWriteback() >= QUEUE_PAGES) {
      reclaim.finishPlug(job);
      shrinking.rest(job);
    } else {
      reclaim.step(job);
    }
  }

  /**
   * The round of one processor is over. It begins another while rounds free anything, and waits for
   * writeback together with the other processors.
   */
  void finished(ReclaimJob job, Shrinking shrinking) {
    int fruitlessRounds = job.endRound();
    boolean fruitful = fruitlessRounds == 0;
    if (fruitful) {
      shrinking.gained();
    }
    boolean another =
        fruitful
            || (frames.underWriteback() == 0
                && !shrinking.outOfSlots()
                && fruitlessRounds <= retries);
    if (!shrinking.fits() && another) {
      job.beginRound();
      reclaim.step(job);
      return;
    }
    shrinking.rest(job);
    if (shrinking.allRest() && frames.underWriteback() == 0) {
      end(shrinking);
    }
  }

  private void end(Shrinking shrinking) {
    if (!shrinking.fits() && !shrinking.outOfSlots() && shrinking.choosesAfresh()) {
      goOn(shrinking);
      return;
    }
    if (!shrinking.fits()) {
      throw new OutOfMemory(
          "hibernation: "
              + shrinking.excess()
              + " resident pages do not fit into the image and cannot be reclaimed"
              + (shrinking.outOfSlots()
                  ? ", because swap is full; add swap or increase hibernation.image"
                  : "; increase hibernation.image"));
    }
    underWay = null;
    shrinking.wake().forEach(jobs::end);
    if (logs) {
      LOG.info("shrunk to {} pages", frames.used());
    }
    shrinking.replyTo().tell(new ImageFits());
  }

  /** Pages have been written: the processors that waited for that go on. */
  void written() {
    Shrinking shrinking = underWay;
    if (shrinking != null) {
      goOn(shrinking);
    }
  }

  private void goOn(Shrinking shrinking) {
    for (ReclaimJob job : shrinking.wake()) {
      if (job.round().isOver()) {
        job.beginRound();
      }
      reclaim.step(job);
    }
  }
}
