package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.FlushTlb;
import io.faultline.protocol.MemoryMessage;

/** Collects the ptes that reclaim has cleared, which other CPUs may still have in their TLBs. */
final class TlbBatch {

  private final int vma;
  private final PageTable table;
  private final boolean hasOtherCpus;
  private final ActorRef<CpusMessage> cpus;
  private final ActorRef<MemoryMessage> memory;

  /** By the process that has a copy of the VMA: the folios with clean and with dirty ptes. */
  private final int[] clean;

  private final int[] dirty;
  private int firstRow = Integer.MAX_VALUE;
  private int lastRow = -1;

  TlbBatch(VmaState state, Vma.Surroundings outside) {
    this.vma = state.vma();
    this.table = state.table();
    this.hasOtherCpus = outside.hasOtherCpus();
    this.cpus = outside.cpus();
    this.memory = outside.memory();
    this.clean = new int[table.pages() / table.rowPages()];
    this.dirty = new int[clean.length];
  }

  /** {@code set_tlb_ubc_flush_pending}, for the first pte of a folio before it is cleared. */
  void add(int pte) {
    int row = table.row(pte);
    (table.storedTo(pte) ? dirty : clean)[row]++;
    firstRow = Math.min(firstRow, row);
    lastRow = Math.max(lastRow, row);
  }

  /** Has the TLBs flushed for a reclaim on this CPU. */
  void flush(int cpu) {
    for (int row = firstRow; row <= lastRow; row++) {
      if (hasOtherCpus && clean[row] + dirty[row] > 0) {
        cpus.tell(new FlushTlb(cpu, vma, row, dirty[row], clean[row], memory));
      }
      clean[row] = 0;
      dirty[row] = 0;
    }
    firstRow = Integer.MAX_VALUE;
    lastRow = -1;
  }
}
