package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.Replace;
import io.faultline.protocol.SwapAreasMessage;
import io.faultline.protocol.SwapAreasMessage.Allocate;
import io.faultline.protocol.SwapAreasMessage.FreeAll;
import io.faultline.protocol.VmaMessage.Replaced;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces pages by exact order of use for a whole run of accesses at a time. One access after the
 * other happens to the list of {@link ExactLru}, and what reclaim would count of each page is
 * counted; so it comes to the same as faults that are served one by one, of which it leaves those
 * that need more than this to {@link Charges}.
 */
final class PageReplacement {

  /** What slots are asked for by, in place of a reclaim. */
  static final int JOB = -1;

  private static final long[] NO_SLOTS = {};

  private final Frames frames;
  private final MemoryState state;
  private final Vmstat vmstat;
  private final ReclaimJobs jobs;
  private final ActorRef<SwapAreasMessage> swapAreas;
  private final ActorRef<MemoryMessage> self;
  private @Nullable Replace run;

  PageReplacement(
      MemoryState state,
      ReclaimJobs jobs,
      ActorRef<SwapAreasMessage> swapAreas,
      ActorRef<MemoryMessage> self) {
    this.frames = state.frames();
    this.state = state;
    this.vmstat = state.vmstat();
    this.jobs = jobs;
    this.swapAreas = swapAreas;
    this.self = self;
  }

  /** Asks for as many slots as the run may need. */
  void begin(Replace asked) {
    Group group = state.groups().get(asked.group());
    int misses = 0;
    for (int frame : asked.frames()) {
      misses += frame == Frames.NONE ? 1 : 0;
    }
    if (isBeyondThis(asked, group, misses)) {
      asked.replyTo().tell(new Replaced(0, new int[0], new int[0], NO_SLOTS));
      return;
    }
    run = asked;
    int evicted = (int) Math.max(0, group.usage() + misses - group.limit());
    if (evicted > 0) {
      swapAreas.tell(new Allocate(JOB, asked.cpu(), evicted, self));
    } else {
      replace(NO_SLOTS);
    }
  }

  /** Whether the run might evict pages that it has used itself, or kswapd has a say. */
  private boolean isBeyondThis(Replace asked, Group group, int misses) {
    return group.anon().inactive().size() <= asked.frames().length
        || frames.free() - misses <= state.watermarks().low()
        || group.files() != null
        || jobs.underWay() > 0;
  }

  /** Makes the accesses, up to one that needs what is not there. */
  void replace(long[] slots) {
    Replace asked = Objects.requireNonNull(run);
    run = null;
    Group group = state.groups().get(asked.group());
    FrameList list = group.anon().inactive();
    list.prefetchTail(slots.length);
    int accesses = asked.frames().length;
    int[] given = new int[accesses];
    int[] evicted = new int[slots.length];
    int misses = 0;
    int evictions = 0;
    int made = 0;
    long taken = 0; // frames that were given to another page, modulo 64
    for (; made < accesses; made++) {
      int page = asked.pages()[asked.from() + made];
      int frame = asked.frames()[made];
      if (frame == Frames.NONE) {
        if (!group.full()) {
          group.charge();
          frame = frames.allocate(asked.group());
          list.addHead(frame);
        } else if (evictions < slots.length && frames.vma(list.tail()) == asked.vma()) {
          frame = list.tail();
          evicted[evictions++] = frames.page(frame);
          taken |= 1L << frame;
          list.moveToHead(frame);
          group.growOlder(1);
        } else {
          break;
        }
        frames.mapped(frame, asked.vma(), page);
        given[misses++] = frame;
      } else if ((taken >>> frame & 1) == 0 || frames.page(frame) == page) {
        list.moveToHead(frame);
      } else { // an earlier access of the run has its frame
        break;
      }
    }
    count(evictions);
    if (evictions < slots.length) {
      long[] unused = Arrays.copyOfRange(slots, evictions, slots.length);
      swapAreas.tell(new FreeAll(asked.cpu(), unused));
    }
    asked
        .replyTo()
        .tell(
            new Replaced(
                made,
                Arrays.copyOf(given, misses),
                Arrays.copyOf(evicted, evictions),
                Arrays.copyOf(slots, evictions)));
  }

  private void count(int evictions) {
    vmstat.count(VmstatItem.PGSCAN_ANON, evictions);
    vmstat.count(VmstatItem.PGSTEAL_ANON, evictions);
    vmstat.count(VmstatItem.PGFREE, evictions);
  }
}
