package io.faultline.actors.vma;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.CpuCosts;
import io.faultline.protocol.MemoryMessage.Replace;
import io.faultline.protocol.SwapCacheMessage.Exchange;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.TaskMessage.Touched;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Exchanged;
import io.faultline.protocol.VmaMessage.Replaced;
import io.faultline.protocol.VmaMessage.Replay;
import io.faultline.protocol.VmaMessage.Touch;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the accesses of a recorded task that has the machine to itself, where memory hears of every
 * access and swap takes no time. Nothing can happen between two faults then, so all faults of a run
 * are served together, in one round through memory, swap cache and device. They cost and count the
 * same as in {@link HandleMmFault}, which serves the accesses that need more than one page
 * exchanged for another.
 */
final class ReplayAlone {

  private static final int NO_FRAME = -1;
  private static final int[] NO_CONTENTS = {};

  private final VmaState state;
  private final PageTable table;
  private final Vmstat vmstat;
  private final Vma vma;
  private final Vma.Surroundings outside;
  private final ActorRef<VmaMessage> self;
  private final long faultNanos;
  private final long evictionNanos;

  private @Nullable Replay replay;

  /** Frame of each access of the run; {@code NO_FRAME} for a miss. */
  private int[] frames = {};

  private @Nullable Replaced replaced;

  ReplayAlone(VmaState state, Vma vma, Vma.Surroundings outside, ActorRef<VmaMessage> self) {
    this.state = state;
    this.table = state.table();
    this.vmstat = state.vmstat();
    this.vma = vma;
    this.outside = outside;
    this.self = self;
    CpuCosts costs = outside.costs();
    this.faultNanos = costs.faultEntryNanos() + costs.pastCacheNanos() + costs.mapNanos();
    this.evictionNanos = costs.reclaimScanNanos() + costs.reclaimPageNanos() + costs.pageoutNanos();
  }

  /** Finds the resident pages of a run, up to an access that depends on an earlier one. */
  void replay(Replay asked) {
    Touch run = asked.run();
    int[] found = table.frames(run.pages(), run.from(), run.to());
    int count = 0;
    while (count < found.length) {
      int access = run.from() + count;
      int page = run.pages()[access];
      boolean faultsThough = table.present(page) && stores(asked, access) && !table.writable(page);
      if (faultsThough || table.inFault(page)) {
        break;
      }
      if (found[count++] == NO_FRAME) {
        table.enterFault(page);
      }
    }
    if (count == 0) {
      vma.replay(asked);
      return;
    }
    replay = asked;
    frames = count == found.length ? found : Arrays.copyOf(found, count);
    outside
        .memory()
        .tell(
            new Replace(
                state.vma(), state.group(), run.cpu(), run.pages(), run.from(), frames, self));
  }

  private static boolean stores(Replay replay, int access) {
    return (replay.costs()[access] & 1) != 0;
  }

  /** Unmaps the evicted pages, and has swap write them and read the missing ones. */
  void replaced(Replaced answer) {
    Replay asked = Objects.requireNonNull(replay);
    Touch run = asked.run();
    for (int i = answer.accesses(); i < frames.length; i++) {
      if (frames[i] == NO_FRAME) {
        table.leaveFault(run.pages()[run.from() + i]);
      }
    }
    if (answer.accesses() == 0) {
      vma.replay(asked);
      return;
    }
    replaced = answer;
    long[] read = entriesToRead(run, answer);
    int[] contents = new int[answer.evicted().length];
    for (int i = 0; i < contents.length; i++) {
      int page = answer.evicted()[i];
      contents[i] = table.tag(page);
      table.unmap(page, answer.entries()[i]);
    }
    if (read.length + contents.length == 0) {
      exchanged(new Exchanged(NO_CONTENTS));
    } else {
      outside
          .swapCache()
          .tell(new Exchange(run.cpu(), state.group(), answer.entries(), contents, read, self));
    }
  }

  private long[] entriesToRead(Touch run, Replaced answer) {
    long[] entries = new long[answer.frames().length];
    int count = 0;
    for (int i = 0; i < answer.accesses(); i++) {
      int page = run.pages()[run.from() + i];
      if (frames[i] == NO_FRAME && table.swapped(page)) {
        entries[count++] = table.entry(page);
      }
    }
    return count == entries.length ? entries : Arrays.copyOf(entries, count);
  }

  /** Makes the accesses: all their pages are in memory. */
  void exchanged(Exchanged exchanged) {
    Replay asked = Objects.requireNonNull(replay);
    Replaced answer = Objects.requireNonNull(replaced);
    Touch run = asked.run();
    int misses = answer.frames().length;
    int roomFor = misses - answer.evicted().length;
    long[] faults = misses == 0 ? Touched.NO_FAULTS : new long[misses];
    long owed = run.owedNanos();
    int fault = 0;
    int read = 0;
    for (int i = 0; i < answer.accesses(); i++) {
      int access = run.from() + i;
      int page = run.pages()[access];
      boolean store = stores(asked, access);
      owed += asked.costs()[access] >> 1;
      if (frames[i] != NO_FRAME) {
        table.access(page, store);
        continue;
      }
      long nanos = faultNanos + (fault < roomFor ? 0 : evictionNanos);
      int frame = answer.frames()[fault];
      if (table.swapped(page)) {

        table.mapSwappedIn(page, frame, false, exchanged.contents()[read++], store);
        faults[fault++] = Touched.packed(Served.MAJOR, nanos);
      } else {
        table.mapNew(page, frame, store);
        faults[fault++] = Touched.packed(Served.MINOR, 0);
        nanos += outside.costs().copyNanos();
      }
      table.leaveFault(page);
      owed += nanos;
    }
    vmstat.count(VmstatItem.PGFAULT, misses);
    vmstat.count(VmstatItem.PGMAJFAULT, read);
    run.replyTo()
        .tell(
            new Touched(
                answer.accesses(), owed, Served.RESIDENT, 0, run.cpu(), run.sliceEnd(), faults));
  }
}
