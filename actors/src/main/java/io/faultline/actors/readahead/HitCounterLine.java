package io.faultline.actors.readahead;

import akka.actor.typed.ActorRef;
import io.faultline.actors.work.Hold;
import io.faultline.actors.work.LockAccount;
import io.faultline.actors.work.Work;
import io.faultline.protocol.VirtualClock;

/** The cache line of {@code swapin_readahead_hits}, which every hit and every miss writes to. */
public final class HitCounterLine {

  private final LockAccount account;
  private final VirtualClock clock;

  /** For each CPU, the hits since its last miss. One message may carry several of them. */
  private final int[] hits;

  public HitCounterLine(LockAccount account, VirtualClock clock) {
    this.account = account;
    this.clock = clock;
    this.hits = new int[account.cpus()];
  }

  void hit(int cpu) {
    hits[cpu]++;
  }

  /** Books the writes of a miss and of the hits before it. The answer follows the lost time. */
  <T> void miss(int cpu, ActorRef<T> receiver, T answer) {
    account.runsOn(cpu, clock.now());
    for (hits[cpu]++; hits[cpu] > 0; hits[cpu]--) {
      account.take(Hold.HIT_COUNTER, 0);
      account.pass(Work.FAULT_ENTRY, 100);
    }
    long lost = account.settle();
    if (lost > 0) {
      clock.tellAfter(lost, receiver, answer);
    } else {
      receiver.tell(answer);
    }
  }
}
