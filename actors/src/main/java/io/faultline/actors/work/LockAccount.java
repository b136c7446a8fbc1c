package io.faultline.actors.work;

import io.faultline.config.CpuCosts;
import io.faultline.config.Experiment;
import io.faultline.config.KernelRule;
import io.faultline.config.LockClass;
import io.faultline.config.MachineSpec;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The locks that one actor owns, and the time that each CPU has lost to them.
 *
 * <p>The actor names the CPU for which it works, and then takes that CPU's locks one after the
 * other. Spinning and the transfers of cache lines become a debt of the CPU. The actor {@link
 * #settle settles} it when it next delays a thread on that CPU. All times are in nanoseconds.
 *
 * <p>Booking a hold is a large part of the emulator's work for a page. Where cache lines move for
 * free, a lightly used lock loses next to nothing, so its holds are only counted.
 */
public final class LockAccount {

  /**
   * Some work takes no virtual time, such as freeing the slots at exit. Its holds are booked only
   * this far ahead, which bounds the periods that a lock remembers.
   */
  private static final long HORIZON_NANOS = 4_000_000;

  /** The locks that are taken inside another. */
  public interface InnerLocks {
    /** Takes and releases them, and returns how long that took. */
    long take();
  }

  private final LocksOfClass[] byClass = new LocksOfClass[LockClass.values().length];
  private final LocksOfClass[] byHold = new LocksOfClass[Hold.values().length];
  private final long[] workNanos = new long[Hold.values().length];
  private final long[] unitNanos = new long[Work.values().length];
  private final long transferNanos;

  /** For each CPU, the time up to which its holds are booked. */
  private final long[] reached;

  private final long[] owed;

  /** For each CPU, when the debts that it has settled will have passed. */
  private final long[] paidUntil;

  private boolean skipsLightLocks;
  private int cpu;
  private long now;

  private LockAccount(int cpus, long transferNanos, ToIntFunction<LockClass> parts) {
    this.transferNanos = transferNanos;
    this.skipsLightLocks = transferNanos == 0;
    this.reached = new long[cpus];
    this.owed = new long[cpus];
    this.paidUntil = new long[cpus];
    for (LockClass lock : LockClass.values()) {
      byClass[lock.ordinal()] = new LocksOfClass(lock, parts.applyAsInt(lock));
    }
    for (Hold hold : Hold.values()) {
      byHold[hold.ordinal()] = byClass[hold.lock.ordinal()];
    }
  }

  /** Creates the account of an actor. */
  public static LockAccount of(Experiment experiment) {
    MachineSpec machine = experiment.machine();
    LockAccount account =
        new LockAccount(
            machine.cpus(),
            machine.cpu().model().lineTransferNanos(),
            lock -> KernelRule.partsOf(lock).in(experiment.kernel()));
    CpuCosts costs = machine.cpu().effectiveCosts();
    for (Work work : Work.values()) {
      account.unitNanos[work.ordinal()] = work.unitNanos(costs);
    }
    // The slowdown stands for cache misses, which a hold counts as transfers of its lines.
    double instructionNanos = machine.cpu().costs().instructionNanos();
    for (Hold hold : Hold.values()) {
      account.workNanos[hold.ordinal()] = Math.round(hold.instructions * instructionNanos);
    }
    return account;
  }

  /** Creates an account in which all locks are removed, for any number of CPUs. */
  public static LockAccount withoutLocks() {
    return new LockAccount(1, 0, lock -> 0);
  }

  /** Makes CPUs wait also at a lock that is held for less than 5 % of the time. */
  public void bookEveryHold() {
    skipsLightLocks = false;
  }

  /** Whether a write to a shared counter can take time. */
  public boolean movesLines() {
    return transferNanos > 0 && reached.length > 1;
  }

  /** The number of CPUs that it tells apart. */
  public int cpus() {
    return reached.length;
  }

  /** The CPU for which the actor works, below {@link #cpus}. */
  public int cpu() {
    return cpu;
  }

  /** The holds that follow are of this CPU. They begin now, or after its earlier ones. */
  public void runsOn(int onCpu, long time) {
    cpu = reached.length == 1 ? 0 : onCpu;
    now = time;
    reached[cpu] = reached[cpu] <= time ? time : Math.min(reached[cpu], horizon());
  }

  /** The CPU works outside of the locks. Its thread pays for that elsewhere. */
  public void pass(long nanos) {
    reached[cpu] += nanos;
  }

  /** The same for a share of one unit of work. */
  public void pass(Work work, int percent) {
    reached[cpu] += unitNanos[work.ordinal()] * percent / 100;
  }

  /**
   * Takes and releases one lock.
   *
   * @param number which lock of the class, from 0
   * @return how long that took, including the wait
   */
  public long take(Hold hold, int number) {
    return take(hold, number, 1, workNanos[hold.ordinal()]);
  }

  /** The same several times in a row. */
  public long takeRepeatedly(Hold hold, int number, int times) {
    return take(hold, number, times, workNanos[hold.ordinal()]);
  }

  /** The same once, for several units of work. */
  public long takeFor(Hold hold, int number, int units) {
    return take(hold, number, 1, units * workNanos[hold.ordinal()]);
  }

  /** The same once, for work that its thread pays for elsewhere. */
  public long takeDuring(Hold hold, int number, long nanos) {
    return take(hold, number, 1, nanos);
  }

  /**
   * Takes a lock, and other locks inside it. Their holds begin after the wait for the outer one, so
   * CPUs that it excludes from each other do not meet at the inner ones.
   */
  public void takeAround(Hold hold, int number, int units, InnerLocks inner) {
    LocksOfClass locks = byHold[hold.ordinal()];
    long contentions = locks.contentions;
    long waited = 0;
    if (!locks.isRemoved && reached.length > 1 && reached[cpu] < horizon()) {
      waited = locks.get(number, cpu).freeFrom(now, reached[cpu]) - reached[cpu];
      owe(waited);
    }
    long lockedAt = reached[cpu];
    long nestedNanos = inner.take();
    long innerEnd = reached[cpu];
    reached[cpu] = lockedAt;
    take(hold, number, 1, units * workNanos[hold.ordinal()] + nestedNanos);
    reached[cpu] = Math.max(reached[cpu], innerEnd);
    if (waited > 0) {
      locks.waitNanos += waited;
      locks.contentions = contentions + 1;
    }
  }

  private long take(Hold hold, int number, int times, long work) {
    LocksOfClass locks = byHold[hold.ordinal()];
    long allWork = times * work;
    if (locks.isRemoved) {
      return useUnlocked(locks, hold, number, allWork);
    }
    locks.acquisitions += times;
    if (work + transferNanos == 0) {
      return 0;
    }
    SpinLock lock = locks.get(number, cpu);
    if (reached.length == 1
        || (skipsLightLocks && lock.staysLight(now, allWork))
        || reached[cpu] >= horizon()) {
      lock.heldNanos += allWork;
      return allWork;
    }
    return book(locks, lock, times, work, hold.lines * transferNanos);
  }

  /** The data that a removed lock guarded is still shared. Only the lock's own line is saved. */
  private long useUnlocked(LocksOfClass locks, Hold hold, int number, long work) {
    long transfer = hold.instructions == 0 ? 0 : (hold.lines - 1) * transferNanos;
    long moved = transfer > 0 && locks.get(number, cpu).passesTo(cpu) ? transfer : 0;
    reached[cpu] += work;
    owe(moved);
    return work + moved;
  }

  private long book(LocksOfClass locks, SpinLock lock, int times, long work, long transfer) {
    long released = reached[cpu];
    for (int i = 0; i < times; i++) {
      long asked = released;
      released = lock.book(now, asked, cpu, work, transfer);
      locks.waited(released - asked - lock.lastHold());
    }
    long took = released - reached[cpu];
    reached[cpu] = released;
    owed[cpu] += took - times * work;
    return took;
  }

  private long horizon() {
    return Math.max(now, paidUntil[cpu]) + owed[cpu] + HORIZON_NANOS;
  }

  /** The CPU has waited for something else, such as the targets of a TLB shootdown. */
  public void owe(long nanos) {
    owed[cpu] += nanos;
    reached[cpu] += nanos;
  }

  /** Removes the debt of the CPU, and returns it. */
  public long settle() {
    long due = owed[cpu];
    owed[cpu] = 0;
    paidUntil[cpu] = Math.max(now, paidUntil[cpu]) + due;
    return due;
  }

  /** The measured phase begins. It inherits no statistics and no debts. */
  public void reset() {
    Arrays.fill(owed, 0);
    for (LocksOfClass locks : byClass) {
      locks.reset();
    }
  }

  /** The statistics of all classes, in their order. This visits every lock. */
  public List<LockStat> stats() {
    return Arrays.stream(byClass).map(LocksOfClass::stat).toList();
  }

  /** The time that CPUs have spun on a class of locks since the last {@link #reset}. */
  public long waitNanos(LockClass lock) {
    return byClass[lock.ordinal()].waitNanos;
  }

  /** Notes a wait for a sleeping lock, whose owner has delayed the thread itself. */
  public void waited(LockClass lock, long nanos) {
    byClass[lock.ordinal()].waited(nanos);
  }

  /** Notes the time for which one part of the actor's only sleeping lock of a class was held. */
  public void held(LockClass lock, int part, long nanos) {
    byClass[lock.ordinal()].sleepingHolds[part] += nanos;
  }

  /** The time of the last {@link #runsOn}. */
  public long now() {
    return now;
  }

  /** The time of one unit of work. */
  public long nanosOf(Work work) {
    return unitNanos[work.ordinal()];
  }
}
