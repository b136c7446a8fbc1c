package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.ReclaimSleeps;
import io.faultline.protocol.CpusMessage.ReclaimWakes;
import io.faultline.protocol.CpusMessage.ReclaimYields;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.ZswapMessage;
import java.util.ArrayList;
import java.util.List;

/** The reclaims that sleep in {@code submit_bio}, because a drive holds back their writes. */
final class Congestion {

  private final Reclaim reclaim;
  private final Kswapd kswapd;
  private final Neighbours neighbours;
  private final ActorRef<CpusMessage> cpus;
  private final ActorRef<MemoryMessage> self;
  private final List<ReclaimJob> blocked = new ArrayList<>();
  private int congestedDrives;

  Congestion(
      Reclaim reclaim,
      Kswapd kswapd,
      Neighbours neighbours,
      ActorRef<CpusMessage> cpus,
      ActorRef<MemoryMessage> self) {
    this.reclaim = reclaim;
    this.kswapd = kswapd;
    this.neighbours = neighbours;
    this.cpus = cpus;
    this.self = self;
  }

  /** Puts a job to sleep if the writes of its last batch are held back. Returns whether it did. */
  boolean blocks(ReclaimJob job) {
    if (congestedDrives == 0 || job.submitted == 0 || (job.charge == null && !job.kswapd())) {
      return false;
    }
    blocked.add(job);
    if (job.kswapd()) {
      kswapd.block();
    } else if (task(job) != MemoryMessage.NO_TASK) {
      cpus.tell(new ReclaimSleeps(task(job)));
    }
    return true;
  }

  /** A drive has begun or ceased to hold back writes. */
  void changed(boolean congested) {
    congestedDrives += congested ? 1 : -1;
    neighbours.tellZswap(new ZswapMessage.Congested(congestedDrives > 0));
    if (congestedDrives == 0) {
      List<ReclaimJob> woken = List.copyOf(blocked);
      blocked.clear();
      woken.forEach(this::wake);
    }
  }

  private void wake(ReclaimJob job) {
    if (job.kswapd()) {
      kswapd.unblock();
    } else if (task(job) == MemoryMessage.NO_TASK) {
      reclaim.step(job);
    } else {
      job.waitsForCpu = true;
      cpus.tell(new ReclaimWakes(task(job), job.number, self));
    }
  }

  /** A direct reclaim goes on with its next batch, after any task that is due to run. */
  void condResched(ReclaimJob job) {
    if (task(job) == MemoryMessage.NO_TASK) {
      reclaim.step(job);
    } else {
      job.waitsForCpu = true;
      cpus.tell(new ReclaimYields(job.cpu, new ReclaimWakes(task(job), job.number, self)));
    }
  }

  private static int task(ReclaimJob job) {
    return job.charge == null ? MemoryMessage.NO_TASK : job.charge.request.task();
  }
}
