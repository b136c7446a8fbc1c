package io.faultline.actors.memory;

import io.faultline.actors.work.Work;
import io.faultline.actors.work.WorkAccount;
import io.faultline.protocol.Charged;
import io.faultline.protocol.MemoryMessage.Charge;
import io.faultline.protocol.MemoryMessage.ChargeRun;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage.ChargedAhead;
import java.util.Arrays;

/**
 * Charges the new pages of a task that stores its way through untouched memory. Each costs what it
 * does in {@link Charges}, which serves the one that needs reclaim.
 */
final class ChargesInARow {

  private final PageUses uses;
  private final Charges charges;
  private final CommitCharge commit;
  private final Neighbours neighbours;
  private final PeriodicFlush flushTimer;
  private final VirtualClock clock;
  private final WorkAccount work;

  ChargesInARow(
      PageUses uses,
      Charges charges,
      CommitCharge commit,
      Neighbours neighbours,
      PeriodicFlush flushTimer,
      Memory.Surroundings outside) {
    this.neighbours = neighbours;
    this.flushTimer = flushTimer;
    this.uses = uses;
    this.commit = commit;
    this.charges = charges;
    this.clock = outside.clock();
    this.work = outside.work();
  }

  void charge(ChargeRun run) {
    Charge charge = run.first();
    if (!charges.hasRoomForAll(charge)) {
      charges.charge(charge);
      return;
    }
    int[] frames = new int[run.gaps().length + 1];
    int count = 0;
    long asked = clock.now();
    long at;
    while (true) {
      frames[count++] = charges.chargeAtOnce(charge)[0];
      at = asked + work.add(Work.ALLOCATE_NEW).settle(asked) + commit.lockLru(charge, 1, asked);
      if (count == frames.length || !charges.hasRoomForAll(charge)) {
        break;
      }
      asked = at + run.gaps()[count - 1];
      if (asked + work.forecast(0, asked, work.estimate(Work.ALLOCATE_NEW)) >= run.until()
          || flushTimer.isDue(asked)) {
        break;
      }
      uses.mapped(frames[count - 1], run.vma(), run.page() + count - 1, false);
    }
    int[] charged = Arrays.copyOf(frames, count);
    if (count > 1 && at >= run.until()) { // The wait for a lock cannot be forecast.
      neighbours.vma(run.vma()).replyTo().tell(new ChargedAhead(charge.requestId(), charged));
      charged = new int[] {charged[count - 1]};
    }
    clock.tellAfter(at - clock.now(), charge.replyTo(), new Charged(charge.requestId(), charged));
  }
}
