package io.faultline.actors.zswap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.LockAccount;
import io.faultline.actors.zswap.WritebackTable.Writeback;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.Dispatched;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.AddZswap;
import io.faultline.protocol.MemoryMessage.ZswapUses;
import io.faultline.protocol.ShrinkZsmalloc;
import io.faultline.protocol.SwapCacheMessage.InZswap;
import io.faultline.protocol.SwapCacheMessage.Loaded;
import io.faultline.protocol.SwapCacheMessage.NotInZswap;
import io.faultline.protocol.SwapCacheMessage.Stored;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.Writers;
import io.faultline.protocol.ZswapMessage;
import io.faultline.protocol.ZswapMessage.AddSwapCache;
import io.faultline.protocol.ZswapMessage.Invalidate;
import io.faultline.protocol.ZswapMessage.Load;
import io.faultline.protocol.ZswapMessage.NotWrittenBack;
import io.faultline.protocol.ZswapMessage.PoolShort;
import io.faultline.protocol.ZswapMessage.Shrink;
import io.faultline.protocol.ZswapMessage.ShrinkGoesOn;
import io.faultline.protocol.ZswapMessage.Store;
import io.faultline.protocol.ZswapMessage.WorkerGoesOn;
import io.faultline.protocol.ZswapMessage.WrittenBack;
import io.faultline.protocol.observation.SwapPage;
import io.faultline.protocol.observation.ZswapEvent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * zswap: a compressed cache between the swap cache and the devices. It stores and loads pages, and
 * writes entries back through the swap cache when its pool is full ({@link ShrinkWorker}) or
 * reclaim shrinks it.
 */
public final class Zswap extends MachineActor<ZswapMessage> {

  /**
   * The neighbours of zswap.
   *
   * @param cpus processors that the worker shares with tasks; null if it has one of its own
   */
  public record Surroundings(
      ActorRef<MemoryMessage> memory,
      VirtualClock clock,
      @Nullable ActorRef<CpusMessage> cpus,
      boolean hasOtherCpus) {}

  private final Tracepoints trace;
  private final ZswapPool pool;
  private final ZswapPool.Rules rules;
  private final LockAccount locks;
  private final ActorRef<MemoryMessage> memory;
  private final VirtualClock clock;
  private final ActorRef<ZswapMessage> self;
  private final WritebackTable writebacks;
  private final ShrinkWorker worker;
  private final long[] reportedPages;
  private long reportedPool;

  /** The {@link Writers} whose writes a drive holds back. */
  private final Set<Integer> heldBack = new TreeSet<>();

  /** The calls of the shrinker that sleep in {@code submit_bio}, by the number of their job. */
  private final Map<Integer, Shrinking> blocked = new TreeMap<>();

  /** When each reclaim will have compressed its pages. One batch can send several stores. */
  private final Map<Integer, Long> storesEnd = new TreeMap<>();

  /** The cgroups that have ever had an entry. Reclaim calls the shrinker for them and the root. */
  private final BitSet shrinkerBits = new BitSet();

  private Zswap(ZswapPool pool, Surroundings outside, ActorRef<ZswapMessage> self) {
    this.pool = pool;
    this.trace = pool.trace();
    this.rules = pool.rules();
    this.locks = pool.locks().account();
    this.memory = outside.memory();
    this.clock = outside.clock();
    this.self = self;
    writebacks = pool.writebacks();
    worker = new ShrinkWorker(pool, writebacks, outside, self);
    reportedPages = new long[pool.groups()];
    memory.tell(new AddZswap(rules.spec().shrinkerEnabled(), self));
  }

  /**
   * The zswap of a machine.
   *
   * @param pool owned by this actor from now on
   */
  public static Behavior<ZswapMessage> create(ZswapPool pool, Surroundings outside) {
    return Behaviors.setup(
        context -> new Zswap(pool, outside, outside.clock().shortcut(context.getSelf())));
  }

  @Override
  protected void onMessage(ZswapMessage message) {
    if (message instanceof Load load) {
      load(load);
    } else if (message instanceof Store store) {
      if (trace.isOn()) {
        trace.emit(new ZswapEvent.Store(trace.now(), trace.actor(), trace.pages(store.entries())));
      }
      flushLimitedGroups(store.groups()[0]);
      goOn(new Storing(store));
    } else if (message instanceof Invalidate invalidate) {
      if (trace.isOn()) {
        trace.emit(
            new ZswapEvent.Invalidate(trace.now(), trace.actor(), trace.page(invalidate.entry())));
      }
      locks.runsOn(invalidate.cpu(), clock.now());
      pool.slotFreed(invalidate.entry());
    } else if (message instanceof ZswapMessage.TimeZap zap) {
      long nanos = zap.nanos() + pool.locks().settleZap(zap.asked().cpu(), clock.now());
      zap.asked().replyTo().tell(new VmaMessage.ZapTook(zap.asked().task(), nanos));
    } else if (message instanceof WrittenBack done) {
      writtenBack(done.writeback());
    } else if (message instanceof NotWrittenBack failed) {
      notWrittenBack(failed.writeback(), failed.cached());
    } else if (message instanceof Shrink shrink) {
      shrink(shrink);
    } else if (message instanceof ShrinkZsmalloc asked) {
      pool.shrink(asked);
    } else if (message instanceof WorkerGoesOn) {
      worker.goesOn();
    } else if (message instanceof Dispatched) {
      worker.runs();
    } else if (message instanceof ShrinkGoesOn next) {
      submitted(Objects.requireNonNull(writebacks.get(next.writeback()).shrinking()));
    } else if (message instanceof ZswapMessage.Congested drives) {
      congested(drives);
    } else if (message instanceof ZswapMessage.StatsFlushed flushed) {
      pool.statsFlushed(flushed.group());
    } else if (message instanceof PoolShort shortage) {
      pool.shortOfFrames(shortage.isShort());
    } else if (message instanceof ZswapMessage.IsPresent asked) {
      boolean present = pool.entries().find(asked.fault().entry()) != ZswapEntries.NONE;
      asked.replyTo().tell(new InZswap(asked.fault(), present));
    } else if (message instanceof ZswapMessage.WhichAreAbsent asked) {
      long[] absent =
          Arrays.stream(asked.entries())
              .filter(entry -> pool.entries().find(entry) == ZswapEntries.NONE)
              .toArray();
      asked.replyTo().tell(new NotInZswap(asked.fault(), absent));
    } else if (message instanceof AddSwapCache added) {
      writebacks.swapCache(added.replyTo());
    } else if (message instanceof ZswapMessage.WritebackResumes resumed) {
      writebacks.resume(resumed.asked(), pool.rules().rechecks());
    } else {
      throw unhandled(message);
    }
    report();
  }

  /** Tells memory how many pages the pool and the entries of each group take, if that changed. */
  private void report() {
    for (int group = 0; group < reportedPages.length; group++) {
      long pages = pool.chargedPages(group);
      if (pages != reportedPages[group]) {
        reportedPages[group] = pages;
        reportedPool = pool.frames();
        memory.tell(new ZswapUses(reportedPool, group, pages));
      }
    }
    if (reportedPool != pool.frames()) {
      reportedPool = pool.frames();
      memory.tell(new ZswapUses(reportedPool, 0, reportedPages[0]));
    }
  }

  /**
   * {@code zswap_store} for one page after the other. Some entries may have to be written back
   * first; if that fails, the page is refused. Reclaim waits, and pays for the writeback.
   */
  private void goOn(Storing storing) {
    locks.runsOn(storing.asked.cpu(), clock.now());
    while (!storing.isOver()) {
      if (!storing.beginsFolio()) { // the limits are checked once for a folio
        storeNext(storing);
        continue;
      } else if (!rules.storesLargeFolios() && storing.isLarge()) {
        forgetFolio(storing);
        storing.done(false, 0);
        continue;
      }
      Walk walk = storing.walk == null ? pool.makeRoom(storing.group()) : storing.walk;
      storing.walk = walk;
      int entry = walk == null ? ZswapLru.NONE : walk.next();
      if (walk != null && entry != ZswapLru.NONE) {
        writebacks.begin(entry, walk, null, storing);
        return;
      } else if (walk != null) {
        writebacks.walkEnded(storing.asked.job());
      }
      if (walk == null || walk.madeRoom()) {
        storeNext(storing);
      } else {
        refuse(storing);
      }
    }
    Store asked = storing.asked;
    boolean[] stay = new boolean[storing.stored.length];
    for (int i = 0; i < stay.length; i++) {
      stay[i] = !storing.stored[i] && !pool.usesDevice(asked.groups()[i]);
    }
    long cpuNanos = storing.cpuNanos() + locks.settle();
    if (trace.isOn()) {
      traceStores(asked.entries(), storing.stored);
    }
    asked.replyTo().tell(new Stored(asked.requestId(), storing.stored, stay, cpuNanos));
  }

  /** {@code obj_cgroup_may_zswap} needs current statistics to check {@code memory.zswap.max}. */
  private void flushLimitedGroups(int group) {
    int highest = pool.highestLimitChecked(group);
    if (highest != 0) {
      memory.tell(new MemoryMessage.FlushGroup(highest));
    }
  }

  private void storeNext(Storing storing) {
    long begins = Math.max(clock.now(), storesEnd.getOrDefault(storing.asked.job(), 0L));
    pool.lru().at(begins);
    long before = pool.storeNanos();
    boolean stored =
        storing.beginsFolio()
            ? pool.store(storing.slot(), storing.content(), storing.group())
            : pool.add(storing.slot(), storing.content(), storing.group());
    if (stored) {
      shrinkerBits.set(storing.group());
    } else {
      forgetFolio(storing);
      if (pool.wakesWorker()) {
        worker.wake();
      }
    }
    long nanos = pool.storeNanos() - before;
    locks.pass(nanos);
    storesEnd.put(storing.asked.job(), begins + nanos);
    storing.done(stored, nanos);
  }

  /** One page that is not stored undoes the others of its folio. */
  private void forgetFolio(Storing storing) {
    pool.vmstat().count(VmstatItem.ZSWPOUT, -storing.storedOfFolio());
    for (long slot : storing.slotsOfFolio()) {
      pool.invalidate(slot);
    }
  }

  /**
   * Refuses a page for which no room was made. The worker is woken only if the pool is full too.
   */
  private void refuse(Storing storing) {
    forgetFolio(storing);
    if (rules.storesEvict()) {
      pool.counters().rejectReclaimFail++;
    } else if (rules.shrinksToThreshold() && pool.limit().full()) {
      worker.wake();
    }
    storing.done(false, 0);
  }

  /** {@code zswap_load} for the pages of a window. */
  private void load(Load load) {
    locks.runsOn(load.cpu(), clock.now());
    if (load.alone()) {
      pool.swappedIn(load.groups()[0]);
    }
    int count = load.entries().length;
    boolean[] found = new boolean[count];
    int[] contents = new int[count];
    long cpuNanos = 0;
    for (int i = 0; i < count; i++) {
      int entry = pool.load(load.entries()[i], load.groups()[i]);
      if (entry != ZswapEntries.NONE) {
        found[i] = true;
        contents[i] = pool.entries().content(entry);
        long nanos = pool.decompressNanos(entry);
        cpuNanos += nanos;
        locks.pass(nanos);
      }
    }
    boolean dirty = rules.spec().exclusiveLoads();
    Loaded loaded = new Loaded(load.requestId(), found, contents, dirty);
    long delay = cpuNanos + locks.settle();
    if (trace.isOn()) {
      traceLoads(load.entries(), found, delay);
    }
    clock.tellAfter(delay, load.replyTo(), loaded);
  }

  /** {@code do_shrink_slab}. */
  private void shrink(Shrink shrink) {
    Shrinking woken = blocked.remove(shrink.job());
    if (woken != null) {
      finishWriteback(woken);
      return;
    }
    int group = shrink.group();
    if (rules.shrinkerFlushes()
        && pool.usesDevice(group)
        && (group == 0 || shrinkerBits.get(group))) {
      memory.tell(new MemoryMessage.FlushGroup(group));
    }
    ShrinkerDriver driver = new ShrinkerDriver(rules.deferredByPriority(), pool.deferred(group));
    pool.deferred(group, 0);
    driver.begin(pool.freeable(group), shrink.priority());
    goOn(new Shrinking(shrink, driver));
  }

  private void congested(ZswapMessage.Congested drives) {
    if (drives.congested()) {
      heldBack.add(drives.writer());
    } else {
      heldBack.remove(drives.writer());
    }
    worker.congested(heldBack.contains(Writers.ZSWAP));
  }

  private void submitted(Shrinking shrinking) {
    if (shrinking.paid) {
      writebacks.end(shrinking.writeback);
      goOn(shrinking);
    } else if (heldBack.contains(
        shrinking.asked.plugged() ? shrinking.asked.job() : Writers.ZSWAP)) {
      blocked.put(shrinking.asked.job(), shrinking);
      shrinking.asked.replyTo().tell(new MemoryMessage.ShrinkerBlocked(shrinking.asked.job()));
    } else {
      finishWriteback(shrinking);
    }
  }

  /** The CPU time of an entry lies between two submissions, so it cannot overlap a sleep in one. */
  private void finishWriteback(Shrinking shrinking) {
    shrinking.paid = true;
    clock.tellAfter(shrinking.cpuNanos, self, new ShrinkGoesOn(shrinking.writeback));
  }

  /** Scans until the shrinker stops ({@code SHRINK_STOP}) or has scanned everything. */
  private void goOn(Shrinking shrinking) {
    int group = shrinking.asked.group();
    while (true) {
      LruWalk walk = shrinking.walk;
      if (walk == null) {
        shrinking.toScan = shrinking.driver.nextScan();
        if (shrinking.toScan == 0 || !pool.allowsScan(group, shrinking.toScan)) {
          break;
        }
        walk = LruWalk.of(pool, group, shrinking.toScan, true);
        shrinking.walk = walk;
      }
      int entry = walk.next();
      if (entry != ZswapLru.NONE) {
        writebacks.begin(entry, walk, shrinking, null);
        return;
      }
      writebacks.walkEnded(shrinking.asked.job());
      if (walk.stopped() || walk.written() == 0) {
        break;
      }
      shrinking.driver.scanned(shrinking.toScan);
      shrinking.walk = null;
    }
    shrinking.driver.end();
    pool.deferred(group, pool.deferred(group) + shrinking.driver.deferred());
    writebacks.shrinkEnded(shrinking);
  }

  /** An entry is on its way to the device. */
  private void writtenBack(int number) {
    Writeback writeback = writebacks.get(number);
    long cpuNanos = rules.spec().writebackNanos();
    locks.runsOn(locks.cpu(), clock.now()); // A writeback names no CPU.
    if (writebacks.isCurrent(writeback)) {
      cpuNanos += pool.decompressNanos(writeback.entry());
      pool.writtenBack(writeback.entry());
    } else if (pool.rules().rechecks()) {
      throw new IllegalStateException("an entry was written back that is gone");
    }
    writeback.walk().writtenBack();
    if (trace.isOn()) {
      trace.emit(
          new ZswapEvent.WrittenBack(trace.now(), trace.actor(), trace.page(writeback.slot())));
    }
    if (writeback.shrinking() != null) { // which takes its writeback when the time has passed
      writeback.shrinking().submits(number, Math.max(0, cpuNanos - 1));
      // In the next instant, the drive has said whether it holds the write back.
      clock.tellAfter(1, self, new ShrinkGoesOn(number));
      return;
    }
    writebacks.end(number);
    Storing storing = writeback.storing();
    if (storing != null) {
      storing.spent(cpuNanos);
      goOn(storing);
    } else {
      worker.writtenBack(cpuNanos);
    }
  }

  /**
   * An entry could not be written back.
   *
   * @param cached whether its page is in the swap cache
   */
  private void notWrittenBack(int number, boolean cached) {
    Writeback writeback = writebacks.get(number);
    writebacks.end(number);
    writeback.walk().failed(cached);
    if (rules.shrinksToThreshold()) {
      pool.counters().rejectReclaimFail++;
    }
    Shrinking shrinking = writeback.shrinking();
    Storing storing = writeback.storing();
    if (storing != null) {
      goOn(storing);
    } else if (shrinking != null) {
      goOn(shrinking);
    } else {
      worker.failed(cached);
    }
  }

  private void traceStores(long[] entries, boolean[] stored) {
    List<SwapPage> taken = trace.pages(entries, i -> stored[i]);
    if (!taken.isEmpty()) {
      trace.emit(new ZswapEvent.Stored(trace.now(), trace.actor(), taken));
    }
    if (taken.size() < entries.length) {
      trace.emit(
          new ZswapEvent.Rejected(
              trace.now(), trace.actor(), trace.pages(entries, i -> !stored[i])));
    }
  }

  private void traceLoads(long[] entries, boolean[] found, long delay) {
    trace.emit(new ZswapEvent.Load(trace.now(), trace.actor(), trace.pages(entries)));
    List<SwapPage> loaded = trace.pages(entries, i -> found[i]);
    List<SwapPage> missing = trace.pages(entries, i -> !found[i]);
    long end = trace.now() + delay;
    trace.emit(
        loaded.isEmpty()
            ? new ZswapEvent.Missed(end, trace.actor(), missing)
            : new ZswapEvent.Loaded(end, trace.actor(), loaded, missing));
  }
}
