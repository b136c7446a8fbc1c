package io.faultline.actors.vma;

import io.faultline.protocol.KernelThreads;
import io.faultline.protocol.VmaMessage.PageOutNext;
import io.faultline.protocol.VmaMessage.Zap;
import io.faultline.protocol.WorkloadMessage.NothingLeft;
import io.faultline.protocol.Zapped;
import java.util.stream.IntStream;

/**
 * The calls of {@code MADV_PAGEOUT} with which the setup phase goes through a VMA. No task runs
 * meanwhile, so they take no locks.
 */
final class SetupPageout {

  /** The CPU that swaps out the rest of memory, too. */
  private static final int CPU = 0;

  private final PageoutWalk walk;
  private int next;

  SetupPageout(PageoutWalk walk) {
    this.walk = walk;
  }

  void begin(PageOutNext asked) {
    PageTable table = walk.state().table();
    while (next < table.rowPages() && !table.present(next)) {
      next++;
    }
    if (next == table.rowPages()) {
      asked.replyTo().tell(new NothingLeft());
      return;
    }
    int first = next;
    next += Math.min(asked.pages(), table.rowPages() - first);
    walk.state().interspersed(IntStream.range(first, next).filter(table::present).count());
    Zap range = new Zap(KernelThreads.PUSH_OUT, CPU, first, next, asked.replyTo());
    if (!walk.goOn(range)) {
      end(range);
    }
  }

  /** Memory sends the rest of the range back after each page table. */
  void goOn(Zap range) {
    if (!walk.goOn(range)) {
      walk.finishPlug(range.task());
      end(range);
    }
  }

  private static void end(Zap range) {
    range.replyTo().tell(new Zapped(0, false, CPU, 0));
  }
}
