package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.swap.SwapCache.AtOnce;
import io.faultline.actors.swap.SwapCache.Surroundings;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.Decompressed;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.FaultStep.Hop;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.SwapFault;
import io.faultline.protocol.VirtualClock;
import java.util.Arrays;
import java.util.List;

/**
 * Decides which swap reads are memory stalls: only those of pages with the workingset mark. See
 * {@code swap_read_folio} in mm/page_io.c and {@code folio_wait_bit_common} in mm/filemap.c, 6.1,
 * 6.12 and 7.3.
 */
final class ReadStalls {

  private final SlotTable slots;
  private final List<SwapCache.Backing> areas;
  private final ActorRef<CpusMessage> cpus;
  private final VirtualClock clock;
  private long[] busySince = {};

  ReadStalls(SlotTable slots, Surroundings outside) {
    this.slots = slots;
    this.areas = outside.areas();
    this.cpus = outside.cpus();
    this.clock = outside.clock();
  }

  /** The task of a fault sleeps until its page is unlocked. */
  void sleep(SwapFault fault) {
    boolean stalls = stalls(fault.entry());
    slots.trace().step(fault.task(), Hop.SLEEP, 0, stalls);
    cpus.tell(new Sleep(fault.task(), stalls ? Reason.SWAP_REFAULT : Reason.IO));
  }

  boolean stalls(long entry) {
    if (!slots.restoring(entry)) {
      return false;
    }
    AtOnce zram = areas.get(SwapEntry.area(entry)).atOnce();
    return zram == null || zram.readsStall();
  }

  /** A task begins to decompress pages on its own CPU, from zram or zswap. */
  void decompressing(int task) {
    if (task >= busySince.length) {
      busySince = Arrays.copyOf(busySince, 2 * task + 1);
    }
    busySince[task] = clock.now();
  }

  /** The task of a fault has read its page from zram. */
  void readFromZram(SwapFault fault) {
    if (stalls(fault.entry())) {
      decompressed(fault.task(), 1, 1);
    }
  }

  /** A task has decompressed some pages, of which so many had the workingset mark. */
  void decompressed(int task, int pages, int restored) {
    if (restored > 0) {
      long nanos = (clock.now() - busySince[task]) * restored / pages;
      slots.trace().step(task, Hop.DECOMPRESSED, nanos, false);
      cpus.tell(new Decompressed(task, nanos));
    }
  }
}
