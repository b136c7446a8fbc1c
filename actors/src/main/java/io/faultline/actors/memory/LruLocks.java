package io.faultline.actors.memory;

import io.faultline.actors.work.Hold;
import io.faultline.actors.work.LockAccount;
import io.faultline.actors.work.Work;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.Release;
import java.util.Arrays;

/**
 * {@code lru_lock}, which reclaim takes for each batch and faults take for each batch of new pages.
 *
 * <p>Source: mm/vmscan.c and mm/swap.c, 6.1.176, 6.12.117 and 7.3.8 [V].
 */
public final class LruLocks {

  private final LockAccount account;
  private final CgroupCounters counters;
  private final boolean perGroup;
  private final boolean costTakesLocks;
  private final boolean costRetakesLock;
  private final boolean passTakesLock;
  private final int batch;
  private final double lockScale;

  /** For each CPU, the new pages that wait in its batch, and the cgroup of the last one. */
  private final int[] waiting;

  private final int[] groups;

  /** For each CPU, the share of a real machine's reclaim batch that has not taken the lock yet. */
  private final double[] unbooked;

  /** For each CPU, the folios that such batches have put back. */
  private final int[] returned;

  /** The locks of a kernel. {@code lockScale} is {@code machine.cpu.lock-scale}. */
  public LruLocks(LockAccount account, Kernel kernel, double lockScale) {
    this.lockScale = lockScale;
    this.unbooked = new double[account.cpus()];
    this.returned = new int[account.cpus()];
    this.passTakesLock =
        KernelRule.COST_AT_RECLAIM_ROOT.in(kernel)
            && KernelRule.RECLAIM_COST_TAKES_LOCKS.in(kernel);
    this.account = account;
    this.counters = new CgroupCounters(account, kernel);
    this.perGroup = KernelRule.LRU_LOCK.in(kernel) == KernelRule.LockScope.CGROUP;
    this.costTakesLocks = KernelRule.RECLAIM_COST_TAKES_LOCKS.in(kernel);
    this.costRetakesLock = KernelRule.COST_RETAKES_LRU_LOCK.in(kernel);
    this.batch = KernelRule.PAGEVEC_SIZE.in(kernel);
    this.waiting = new int[account.cpus()];
    this.groups = new int[account.cpus()];
  }

  static LruLocks none() {
    return new LruLocks(LockAccount.withoutLocks(), Release.V6_12, 1);
  }

  CgroupCounters counters() {
    return counters;
  }

  public LockAccount account() {
    return account;
  }

  /**
   * {@code folio_add_lru} for new folios. Returns the time that the CPU has lost.
   *
   * @param drains whether {@code lru_add_drain} follows
   */
  long add(int cpu, long now, int group, int folios, boolean drains) {
    account.runsOn(cpu, now);
    int on = account.cpu();
    groups[on] = group;
    for (waiting[on] += folios; waiting[on] >= batch; waiting[on] -= batch) {
      move(group, batch);
    }
    if (drains) {
      drain();
    }
    return account.settle();
  }

  /**
   * {@code prepare_scan_control} of the classic LRU reads the costs. A scaled machine needs several
   * passes for the first one of the real machine.
   */
  void beginPass(ReclaimJob job, long now) {
    int earlier = ReclaimJob.DEF_PRIORITY - job.round().priority;
    if (passTakesLock && (earlier == 0 || 1 << earlier > lockScale)) {
      account.runsOn(job.cpu, now);
      account.take(Hold.LRU_READ_COST, number(job.target().index()));
    }
  }

  /**
   * {@code isolate_lru_folios}, after {@code lru_add_drain}. The short lists of a scaled machine
   * give small batches. These take the lock together, as the real machine's one batch would.
   */
  void isolate(ReclaimJob job, long now, boolean isClassic) {
    account.runsOn(job.cpu, now);
    if (job.drainsAll()) {
      Arrays.fill(waiting, 0);
    }
    int folios = job.batch.size();
    double real = Math.max(folios, Math.min(Memory.SWAP_CLUSTER_MAX, folios * lockScale));
    unbooked[account.cpu()] += folios / real;
    job.scan.batchTakesLock = unbooked[account.cpu()] >= 1;
    if (job.scan.batchTakesLock) {
      unbooked[account.cpu()]--;
      drain();
      Hold hold = isClassic ? Hold.LRU_ISOLATE : Hold.LRU_ISOLATE_SORTING;
      account.takeFor(hold, number(job.group().index()), (int) real);
    }
    account.pass(Work.RECLAIM_SCAN, 50 * folios);
  }

  /**
   * {@code move_folios_to_lru} at the end of a batch. A kernel that notes the costs under the lock
   * takes it even if no folio goes back.
   *
   * @param notesCost whether {@code lru_note_cost} follows, for the cgroup and each ancestor
   */
  void putBack(ReclaimJob job, long now, int folios, boolean notesCost) {
    account.runsOn(job.cpu, now);
    int on = account.cpu();
    returned[on] += folios;
    if (!job.scan.batchTakesLock || (returned[on] == 0 && !costTakesLocks)) {
      return;
    }
    move(job.group().index(), Math.max(1, returned[on]));
    returned[on] = 0;
    if (notesCost) {
      noteCost(job.group());
    }
  }

  /** {@code lru_note_cost_refault} for folios that return to the workingset of the classic LRU. */
  void restored(int cpu, long now, Group group, int folios) {
    account.runsOn(cpu, now);
    for (int i = 0; i < folios; i++) {
      noteCost(group);
    }
  }

  private void noteCost(Group group) {
    if (costTakesLocks && costRetakesLock) {
      for (Group at = group; at != null; at = at.parent()) {
        account.take(Hold.LRU_COST, number(at.index()));
      }
    }
  }

  /**
   * {@code release_pages} takes freed folios off their list. Returns the time that the CPU has
   * lost.
   */
  long release(int cpu, long now, int group, int folios) {
    account.runsOn(cpu, now);
    for (int left = folios; left > 0; left -= batch) {
      account.pass(Work.ZAP_PAGE, 50 * Math.min(left, batch));
      move(group, Math.min(left, batch));
    }
    return account.settle();
  }

  /**
   * Reclaim walks the reverse map of a folio. A VMA and its forks have one root {@code anon_vma}.
   */
  void walkRmap(ReclaimJob job, long now, int vma, int times) {
    account.runsOn(job.cpu, now);
    for (int i = 0; i < times; i++) {
      account.take(Hold.ANON_VMA_COUNT, vma);
      account.pass(Work.RECLAIM_SCAN, 50);
    }
  }

  /** A CPU has waited for the targets of TLB shootdowns. */
  void owe(int cpu, long now, long nanos) {
    account.runsOn(cpu, now);
    account.owe(nanos);
  }

  /** The time that a reclaim's CPU has lost. */
  long settle(ReclaimJob job, long now) {
    account.runsOn(job.cpu, now);
    return account.settle();
  }

  private void move(int group, int folios) {
    account.takeFor(folios == 1 ? Hold.LRU_MOVE_ALONE : Hold.LRU_MOVE, number(group), folios);
  }

  private void drain() {
    int on = account.cpu();
    if (waiting[on] > 0) {
      move(groups[on], waiting[on]);
      waiting[on] = 0;
    }
  }

  private int number(int group) {
    return perGroup ? group : 0;
  }
}
