package io.faultline.actors.cpu;

import io.faultline.config.CpuModel;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.protocol.CpusMessage.FlushTlb;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * TLB shootdowns on x86. Reclaim interrupts the other CPUs that run the process of a page that it
 * has unmapped. It does so at once for a dirty pte, and once per batch for the clean ones.
 *
 * <p>Source: {@code try_to_unmap_flush} and {@code try_to_unmap_flush_dirty} in mm/rmap.c, 6.1.176,
 * 6.12.117 and 7.3.8 [V]; arch/x86/mm/tlb.c [M].
 */
public final class Tlb {

  /** Tells which threads use a page table. */
  public interface AddressSpaces {
    /** The tasks of the processes that map a VMA's row. The caller does not change the array. */
    int[] tasks(int vma, int row);
  }

  /** Takes CPU time from a task. */
  interface Targets {
    void interrupt(int task, long nanos);
  }

  /** {@code tlbflush_unmap_batch}: the tasks whose CPUs a reclaim has yet to interrupt. */
  private static final class Pending {
    final BitSet tasks = new BitSet();
    int folios;
    long since;
  }

  private final AddressSpaces spaces;
  private final CpuModel model;
  private final int foliosPerFlush;
  private final @Nullable Pending[] ofCpu;
  private long count;
  private long interrupts;
  private long senderNanos;

  public Tlb(AddressSpaces spaces, int cpus, Kernel kernel, CpuModel model) {
    this.spaces = spaces;
    this.model = model;
    this.foliosPerFlush =
        KernelRule.RECLAIM_BATCHES_TLB_FLUSHES.in(kernel)
            ? KernelRule.RECLAIM_FREES_TOGETHER.in(kernel)
            : 1;
    this.ofCpu = new Pending[cpus];
  }

  /** All shootdowns since boot. */
  public Shootdowns shootdowns() {
    return new Shootdowns(count, interrupts, senderNanos, interrupts * model.interruptNanos());
  }

  /**
   * Flushes for some unmapped folios, and returns the time that the sender waits. A batch has no
   * message for its end, so its last flush is sent when the CPU begins its next batch.
   */
  long flush(FlushTlb unmapped, long now, CpuQueue queue, Targets targets) {
    Pending pending = ofCpu[unmapped.cpu()];
    if (pending == null) {
      pending = new Pending();
      ofCpu[unmapped.cpu()] = pending;
    }
    long before = senderNanos;
    if (pending.since != now) {
      send(pending, 1, targets);
      pending.since = now;
    }
    if (unmapped.dirty() > 0) {
      addTargets(pending, unmapped, queue);
      send(pending, 1, targets);
      addTargets(pending, unmapped, queue);
      send(pending, unmapped.dirty() - 1, targets);
    }
    if (unmapped.clean() > 0) {
      int folios = pending.folios + unmapped.clean();
      if (folios >= foliosPerFlush) {
        addTargets(pending, unmapped, queue);
        send(pending, folios / foliosPerFlush, targets);
      }
      pending.folios = folios % foliosPerFlush;
      if (pending.folios > 0) {
        addTargets(pending, unmapped, queue);
      }
    }
    return senderNanos - before;
  }

  /** An idle CPU is in lazy TLB mode, and gets no interrupt. */
  private void addTargets(Pending pending, FlushTlb unmapped, CpuQueue queue) {
    for (int task : spaces.tasks(unmapped.vma(), unmapped.row())) {
      int cpu = queue.cpuOf(task);
      if (cpu != CpuQueue.NONE && cpu != unmapped.cpu()) {
        pending.tasks.set(task);
      }
    }
  }

  /** The sender writes one cache line for each further target. */
  private void send(Pending pending, int times, Targets targets) {
    BitSet tasks = pending.tasks;
    int cpus = tasks.cardinality();
    if (cpus > 0 && times > 0) {
      count += times;
      interrupts += (long) times * cpus;
      senderNanos += times * (model.shootdownNanos() + (cpus - 1) * model.lineTransferNanos());
      for (int task = tasks.nextSetBit(0);
          task >= 0 && model.interruptNanos() > 0;
          task = tasks.nextSetBit(task + 1)) {
        targets.interrupt(task, times * model.interruptNanos());
      }
    }
    tasks.clear();
    pending.folios = 0;
  }
}
