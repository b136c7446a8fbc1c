package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.CondResched;
import io.faultline.protocol.CpusMessage.Interrupted;
import io.faultline.protocol.CpusMessage.Ready;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.Writers;
import io.faultline.protocol.ZswapMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The reclaims that sleep in {@code submit_bio}, because a drive holds back their writes, or in
 * {@code bio_alloc}, because there is no memory for more writes.
 */
final class Congestion {

  private final Reclaim reclaim;
  private final Kswapd kswapd;
  private final Neighbours neighbours;
  private final ActorRef<CpusMessage> cpus;
  private final ActorRef<MemoryMessage> self;
  private final List<ReclaimJob> blocked = new ArrayList<>();
  private final Map<Integer, ReclaimJob> offCpu = new TreeMap<>();
  private final @Nullable Bios bios;

  /** By writer: the number of drives that hold back its writes, if there are any. */
  private final Map<Integer, Integer> heldBack = new TreeMap<>();

  /** The blocked jobs that stay on a CPU. Memory asks after every message, so this is a count. */
  private int blockedOnCpu;

  private boolean outOfBios;
  private boolean cpusContended;

  Congestion(
      Reclaim reclaim,
      Kswapd kswapd,
      @Nullable Bios bios,
      Neighbours neighbours,
      ActorRef<CpusMessage> cpus,
      ActorRef<MemoryMessage> self) {
    this.reclaim = reclaim;
    this.kswapd = kswapd;
    this.bios = bios;
    this.neighbours = neighbours;
    this.cpus = cpus;
    this.self = self;
  }

  /** Puts a job to sleep if the writes of its last batch are held back. Returns whether it did. */
  boolean blocks(ReclaimJob job) {
    if (!job.scan.batchSubmitted() || (!job.isDirect() && !job.kswapd())) {
      return false;
    }
    if (bios != null && !bios.allocate()) {
      outOfBios = true;
    } else if (!isHeldBack(job)) {
      return false;
    }
    block(job);
    return true;
  }

  /** As {@link #blocks}, for the last write of zswap's shrinker. */
  boolean blocksShrinker(ReclaimJob job) {
    if ((!job.isDirect() && !job.kswapd()) || !isHeldBack(job)) {
      return false;
    }
    block(job);
    return true;
  }

  private void block(ReclaimJob job) {
    job.enter(new ReclaimState.Blocked(writerOf(job), job.state().inShrinker()));
    blocked.add(job);
    if (staysOnCpu(job)) {
      blockedOnCpu++;
    }
    sleep(job);
  }

  private boolean isHeldBack(ReclaimJob job) {
    return heldBack.containsKey(writerOf(job));
  }

  private static int writerOf(ReclaimJob job) {
    if (job.state() instanceof ReclaimState.Blocked blocked) {
      return blocked.writer();
    }
    return job.state() instanceof ReclaimState.InShrinker call ? call.writer() : job.number;
  }

  /** The thread of a job flushes its plug, and gives up its CPU until {@link #wake}. */
  void sleep(ReclaimJob job) {
    if (job.holdsPlug()) {
      flushPlug(job);
    }
    if (job.kswapd()) {
      kswapd.block(job);
    } else if (task(job) != MemoryMessage.NO_TASK) {
      cpus.tell(new Sleep(task(job), job.isProactive() ? Reason.IO : Reason.RECLAIM));
    }
  }

  private void flushPlug(ReclaimJob job) {
    boolean inThrottle = !outOfBios && isHeldBack(job) && blocked.contains(job);
    neighbours.tellDrives(new BlockDeviceMessage.Unplug(job.number, inThrottle));
  }

  /** A drive has begun or ceased to hold back writes. */
  void changed(int writer, boolean congested) {
    heldBack.merge(writer, congested ? 1 : -1, Integer::sum);
    heldBack.remove(writer, 0);
    if (writer == Writers.ZSWAP || neighbours.shrinker()) {
      neighbours.tellZswap(new ZswapMessage.Congested(writer, heldBack.containsKey(writer)));
    }
    if (!congested && (outOfBios || heldBack.containsKey(writer))) {
      // The admitted request is in the plug, and the writer now sleeps for a bio or another drive.
      blocked.stream().filter(job -> job.number == writer).forEach(this::flushPlug);
    }
    // While there are bios, every blocked job waits for a drive, so only this writer's can go on.
    if (!outOfBios && !heldBack.containsKey(writer)) {
      unblock(job -> writerOf(job) == writer);
    }
  }

  /** Whether any writes to swap have yet to be admitted by their drive. */
  boolean holdsWrites() {
    return !heldBack.isEmpty() || outOfBios;
  }

  /** Whether a blocked reclaim has no task that could sleep, as that of a swapoff. */
  boolean blocksOnCpu() {
    return blockedOnCpu > 0;
  }

  private static boolean staysOnCpu(ReclaimJob job) {
    return !job.kswapd() && task(job) == MemoryMessage.NO_TASK;
  }

  /** Writes to swap have completed. */
  void written() {
    if (bios != null) {
      bios.release();
      if (outOfBios && bios.allocate()) {
        outOfBios = false;
        unblock(job -> !isHeldBack(job));
      }
    }
  }

  private void unblock(Predicate<ReclaimJob> mayGoOn) {
    List<ReclaimJob> woken = blocked.stream().filter(mayGoOn).toList();
    for (ReclaimJob job : woken) {
      blocked.remove(job);
      if (staysOnCpu(job)) {
        blockedOnCpu--;
      }
    }
    woken.forEach(this::wake);
  }

  /** The job begins or goes on as soon as its thread has a CPU. */
  void wake(ReclaimJob job) {
    if (job.kswapd()) {
      kswapd.unblock(job);
    } else if (task(job) == MemoryMessage.NO_TASK) {
      reclaim.step(job);
    } else {
      awaitCpu(job);
      cpus.tell(Ready.inKernel(task(job), self));
    }
  }

  /** Until a thread has had to wait for a CPU, there is nobody to yield to. */
  void cpusContended() {
    cpusContended = true;
  }

  /** A direct reclaim goes on with its next batch, after any task that is due to run. */
  void condResched(ReclaimJob job) {
    if (!cpusContended || task(job) == MemoryMessage.NO_TASK) {
      reclaim.step(job);
    } else {
      awaitCpu(job);

      cpus.tell(new CondResched(task(job), self));
    }
  }

  /** A kworker interrupts a direct reclaim. */
  void interrupted(ReclaimJob job) {
    if (cpusContended && task(job) != MemoryMessage.NO_TASK) {
      cpus.tell(new Interrupted(task(job)));
    }
    condResched(job);
  }

  private void awaitCpu(ReclaimJob job) {
    job.awaitCpu();
    offCpu.put(task(job), job);
  }

  /** A task in direct reclaim has a CPU again. */
  void runs(int task, int cpu) {
    ReclaimJob job = Objects.requireNonNull(offCpu.remove(task));
    job.cpu = cpu;
    reclaim.step(job);
  }

  private static int task(ReclaimJob job) {
    return job.requester.sleepingTask();
  }
}
