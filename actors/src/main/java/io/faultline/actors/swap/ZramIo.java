package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.config.KernelRule;
import io.faultline.protocol.BlockDeviceMessage.Read;
import io.faultline.protocol.BlockDeviceMessage.ReadBacking;
import io.faultline.protocol.FaultStep;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.table.SparseBits;
import io.faultline.protocol.table.SparseInts;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Swap I/O on a zram device with writeback or recompression: notes each access, and reads the pages
 * that were written back from the drive. A read leaves the page on the drive until its slot is
 * freed.
 *
 * <p>Source: {@code zram_bio_read}, {@code read_from_bdev} and {@code mark_idle}, 6.1.195, 6.12.122
 * and 7.3 [V].
 */
final class ZramIo {

  /** A read that goes to the zram device when the drive has delivered so many blocks. */
  private static final class Held {
    final Read read;
    final int task;
    final int[] addresses;
    int blocks;

    Held(Read read, int task, int[] addresses) {
      this.task = task;
      this.addresses = addresses;
      this.read = read;
      this.blocks = addresses.length;
    }
  }

  private final Tracepoints trace;
  private final ZramDevice zram;
  private final ZramPool pool;
  private final VirtualClock clock;
  private final ActorRef<SwapCacheMessage> self;
  private final Map<Integer, Held> byAddress = new HashMap<>();
  private final SparseBits waiting = new SparseBits();

  /** {@code ac_time} by page. */
  private final SparseInts accessedAt = new SparseInts();

  ZramIo(ZramDevice zram, Tracepoints trace, VirtualClock clock, ActorRef<SwapCacheMessage> self) {
    this.zram = zram;
    this.trace = trace;
    this.pool = zram.pool();
    this.clock = clock;
    this.self = self;
  }

  /** {@code zram_accessed}: pages are read or written. */
  void accessed(int[] pages) {
    for (int page : pages) {
      accessedAt.setLong(page, clock.now());
      pool.clear(page, ZramPool.IDLE | ZramPool.SELECTED);
    }
  }

  /** Marks the pages that were not accessed for longer than an age; all pages if that is 0. */
  void markIdle(long ageNanos) {
    boolean clears = KernelRule.ZRAM_AGE_CLEARS_IDLE.in(zram.kernel());
    for (int page = pool.nextObject(0); page >= 0; page = pool.nextObject(page + 1)) {
      if (ageNanos == 0 || clock.now() - accessedAt.getLong(page) > ageNanos) {
        pool.set(page, ZramPool.IDLE);
      } else if (clears) {
        pool.clear(page, ZramPool.IDLE);
      }
    }
  }

  /** Submits a read. On a synchronous device, all its pages wait for those on the drive. */
  void read(Read read, int task) {
    accessed(read.pages());
    int[] onDrive = pagesOf(read, true);
    if (onDrive.length == 0) {
      zram.device().tell(read);
      return;
    }
    int[] addresses =
        IntStream.of(onDrive).map(page -> zram.firstBlock() + pool.block(page)).toArray();
    if (KernelRule.ZRAM_WITH_BACKING_DEV_IS_SYNCHRONOUS.in(zram.kernel())) {
      hold(read, task, addresses);
    } else {
      for (int i = 0; i < onDrive.length; i++) {
        hold(new Read(read.requestId(), new int[] {onDrive[i]}, self), task, addresses[i]);
      }
      if (onDrive.length < read.pages().length) {
        zram.device().tell(new Read(read.requestId(), pagesOf(read, false), self));
      }
    }
    pool.blocks().read(addresses.length);
    traceDrive(task, addresses, false);
    zram.drive().tell(new ReadBacking(zram.thread(), addresses, self));
  }

  private int[] pagesOf(Read read, boolean writtenBack) {
    return IntStream.of(read.pages())
        .filter(page -> pool.has(page, ZramPool.WRITTEN_BACK) == writtenBack)
        .toArray();
  }

  private void hold(Read read, int task, int... addresses) {
    Held held = new Held(read, task, addresses);
    IntStream.of(addresses).forEach(address -> byAddress.put(address, held));
    IntStream.of(read.pages()).forEach(waiting::set);
  }

  /** Whether the read of a page waits for the drive. */
  boolean waitsForDrive(int page) {
    return waiting.get(page);
  }

  /** The drive has read blocks. */
  void readCompleted(int[] addresses) {
    for (int address : addresses) {
      Held held = Objects.requireNonNull(byAddress.remove(address));
      if (--held.blocks == 0) {
        traceDrive(held.task, held.addresses, true);
        IntStream.of(held.read.pages()).forEach(waiting::clear);
        zram.device().tell(held.read);
      }
    }
  }

  private void traceDrive(int task, int[] addresses, boolean completed) {
    if (trace.isOn()) {
      trace.step(
          task,
          new FaultStep.Backing(
              zram.drive().path().name(), IntStream.of(addresses).boxed().toList(), completed));
    }
  }
}
