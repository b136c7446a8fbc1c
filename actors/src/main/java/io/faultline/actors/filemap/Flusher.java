package io.faultline.actors.filemap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.Work;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.BlockDeviceMessage.Write;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.MemoryMessage.Cleaned;
import io.faultline.protocol.MemoryMessage.Dirtied;
import io.faultline.protocol.MemoryMessage.FileWrites;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.DirtyLevel;
import io.faultline.protocol.VmaMessage.Sync;
import io.faultline.protocol.Writers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Writes the dirty pages of a file back, in their order and round again: {@code wb_writeback}. */
final class Flusher {

  /**
   * {@code MIN_WRITEBACK_PAGES}: it has 4 MiB at the device, and adds to them when half are
   * written.
   */
  private static final int CHUNK = 1024;

  /** {@code dirty_expire_centisecs}. */
  private static final long EXPIRE_NANOS = 30_000_000_000L;

  private final FilePages pages;
  private final PageCache.Surroundings outside;
  private final ActorRef<VmaMessage> self;
  private final TreeSet<Integer> dirty = new TreeSet<>();
  private final BitSet dirtiers = new BitSet();
  private final BitSet payers = new BitSet();
  private final BitSet aboveThreshold = new BitSet();

  /** The first page of each request behind the one that the drive makes the flusher wait for. */
  private final ArrayDeque<Integer> notSubmitted = new ArrayDeque<>();

  private boolean sleeps;
  private boolean runnable;
  private int last = -1;
  private int atDevice;
  private int due;
  private boolean expires;
  private boolean forReclaim;

  Flusher(FilePages pages, PageCache.Surroundings outside, ActorRef<VmaMessage> self) {
    this.pages = pages;
    this.outside = outside;
    this.self = self;
  }

  boolean isDirty(int page) {
    return pages.has(page, FilePages.DIRTY);
  }

  /** A task has written to a page. */
  void dirty(int page, int task) {
    if (isDirty(page)) {
      return;
    }
    dirtiers.set(task);
    pages.set(page, FilePages.DIRTY);
    pages.vmstat().count(VmstatItem.NR_DIRTIED);
    if (!pages.has(page, FilePages.WRITEBACK)) {
      dirty.add(page);
    }
    outside.memory().tell(new Dirtied(pages.frame(page), task));
    if (!expires) {
      expires = true;
      outside.clock().tellAfter(EXPIRE_NANOS, self, new Sync(true));
    }
    goOn();
  }

  /**
   * A task was paused for dirtying pages. If they were of this file, its drive admits more writes.
   */
  void paused(int task) {
    if (dirtiers.get(task)) {
      outside.device().tell(new BlockDeviceMessage.DirtyingPaused());
    }
  }

  void held(VmaMessage.WriteHeld write) {
    if (!write.held()) {
      sleeps = notSubmitted.poll() != null;
    } else if (sleeps) {
      notSubmitted.add(write.address() - outside.firstPage());
    } else {
      sleeps = true;
    }
  }

  /**
   * Whether the flusher sleeps with the lock of a page. Ext4 submits a request when it has locked a
   * page that does not continue it ({@code io_submit_add_bh}, 7.3).
   */
  boolean locks(int page) {
    return !notSubmitted.isEmpty() && notSubmitted.element() == page;
  }

  /** A group pays for pages of the file. */
  void chargedTo(int group) {
    payers.set(group);
  }

  void level(DirtyLevel level) {
    aboveThreshold.set(level.group(), level.flush());
    goOn();
  }

  void sync(boolean expired) {
    expires &= !expired;
    forReclaim = !expired;
    due = dirty.size();
    goOn();
  }

  private void goOn() {
    if (due > 0 && forReclaim) {
      // A charge that waits for these writes keeps its CPU, which the flusher would never get.
      submit(wanted());
    } else if (!runnable && wanted() > 0) {
      runnable = true;
      outside.cpus().tell(CpusMessage.Ready.inKernel(outside.flusher(), self));
    }
  }

  /** The number of pages to submit next. */
  private int wanted() {
    return atDevice <= CHUNK / 2 && (due > 0 || aboveThreshold.intersects(payers)) ? possible() : 0;
  }

  private int possible() {
    return Math.min(dirty.size(), CHUNK - atDevice);
  }

  /** The flusher has got a CPU. */
  void runs() {
    int count = wanted();
    if (count == 0) {
      runnable = false;
      outside.cpus().tell(new CpusMessage.Sleep(outside.flusher(), CpusMessage.Reason.IDLE));
    } else {
      long nanos = outside.work().add(Work.FLUSH_PAGE, count).settle(outside.clock().now());
      outside.clock().tellAfter(nanos, self, new VmaMessage.WritesPrepared(count));
    }
  }

  void prepared(int count) {
    submit(Math.min(count, possible()));
    outside.cpus().tell(new CpusMessage.CondResched(outside.flusher(), self));
  }

  private void submit(int count) {
    if (count == 0) {
      return;
    }
    if (last < 0) {
      outside.device().tell(new BlockDeviceMessage.WatchFileWrites(outside.firstPage(), self));
    }
    int[] plug = new int[count];
    for (int i = 0; i < plug.length; i++) {
      last = Objects.requireNonNullElse(dirty.higher(last), dirty.first());
      dirty.remove(last);
      pages.clear(last, FilePages.DIRTY);
      pages.set(last, FilePages.WRITEBACK);
      plug[i] = outside.firstPage() + last;
    }
    int writer = due > 0 && forReclaim ? Writers.OTHER : Writers.BACKGROUND;
    atDevice += plug.length;
    due = Math.max(0, due - plug.length);
    pages.vmstat().count(VmstatItem.PGPGOUT, 4L * plug.length);
    outside.memory().tell(new FileWrites(framesOf(plug)));
    outside.device().tell(new Write(0, plug, new int[plug.length], writer, self));
  }

  /** The device has written pages; those that were written to meanwhile are dirty still. */
  void written(int[] onDevice) {

    IntStream.Builder wanted = IntStream.builder();
    for (int address : onDevice) {
      int page = address - outside.firstPage();
      if (isDirty(page)) {
        dirty.add(page);
      } else if (pages.has(page, FilePages.RECLAIM)) {
        wanted.add(pages.frame(page));
      }
      pages.clear(page, FilePages.WRITEBACK | FilePages.RECLAIM);
    }
    atDevice -= onDevice.length;

    pages.vmstat().count(VmstatItem.NR_WRITTEN, onDevice.length);
    outside.memory().tell(new Cleaned(framesOf(onDevice), wanted.build().toArray()));
    goOn();
  }

  private int[] framesOf(int[] onDevice) {
    return Arrays.stream(onDevice)
        .map(address -> pages.frame(address - outside.firstPage()))
        .toArray();
  }
}
