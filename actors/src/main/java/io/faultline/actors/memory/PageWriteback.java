package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.actors.memory.DirtyRate.Pace;
import io.faultline.config.KernelRule;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.PauseEnded;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage.DirtyLevel;
import io.faultline.protocol.VmaMessage.Sync;
import io.faultline.protocol.VmaMessage.WriterPaused;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Counts the file pages that are dirty. It starts background writeback, and pauses the tasks that
 * dirty pages faster than the drives write them ({@code balance_dirty_pages}).
 *
 * <p>The kernel keeps a rate for each pair of cgroup and drive. Here each cgroup has one rate.
 * Tasks without a cgroup are treated as members of one without limits, as they are under systemd.
 *
 * <p>Source: mm/page-writeback.c, 6.12.
 */
final class PageWriteback {

  /** {@code wb_stat_error}: a cgroup may have this many dirty pages, whatever the others have. */
  private static final int FEW = 8;

  /** Above the threshold, a writer is looked at after this many pages at most. */
  private static final int PAGES_WHEN_EXCEEDED = 8;

  private static final long JIFFY_NANOS = 1_000_000_000 / DirtyRate.HZ;

  /** The fields of {@code task_struct} that pace a writer. */
  private static final class Writer {
    final int task;
    int group;
    long dirtied;
    long dirtiedPause = 32;
    long pausedWhen = -1;
    boolean paused;
    boolean atHardLimit;
    boolean exceeded;

    Writer(int task) {
      this.task = task;
    }
  }

  private final MemoryState state;
  private final Neighbours neighbours;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> self;
  private final DirtyDomain machine;
  private final List<DirtyDomain> domains = new ArrayList<>();
  private final List<DirtyRate> rates = new ArrayList<>();
  private final Map<Integer, Writer> writers = new TreeMap<>();
  private final BitSet flushing = new BitSet();

  PageWriteback(
      MemoryState state,
      Memory.Surroundings outside,
      Neighbours neighbours,
      ActorRef<MemoryMessage> self) {
    this.state = state;
    this.neighbours = neighbours;
    this.clock = outside.clock();
    this.self = self;
    machine = new DirtyDomain(outside.dirty(), state.frames().total(), false);
    boolean lags = KernelRule.DIRTY_STATISTICS_LAG.in(outside.kernel());
    for (int i = 0; i < state.groups().size(); i++) {
      domains.add(new DirtyDomain(outside.dirty(), 0, lags));
      rates.add(new DirtyRate());
    }
  }

  /** {@code mem_cgroup_flush_stats} for a cgroup and its descendants. */
  void flushStats(Group top) {
    if (neighbours.hasFiles()) {
      for (Group group : top.subtree()) {
        domains.get(group.index()).flush(group.filePages());
      }
    }
  }

  void writing(int[] frames) {
    for (int frame : frames) {
      countWriteback(state.frames().group(frame), 1);
    }
    updateThresholds();
  }

  /** {@code balance_dirty_pages_ratelimited}. */
  void dirtied(int frame, int task) {
    int group = state.frames().group(frame);
    if (domains.get(group).dirty() == 0) {
      rates.get(group).starts(jiffies());
    }
    count(group, 1);
    rates.get(group).dirtied();
    updateThresholds();
    Writer writer = writers.computeIfAbsent(task, Writer::new);
    writer.group = group;
    long due =
        writer.exceeded ? Math.min(writer.dirtiedPause, PAGES_WHEN_EXCEEDED) : writer.dirtiedPause;
    if (++writer.dirtied >= due && !writer.paused) {
      balance(writer);
    }
  }

  void cleaned(int[] frames) {
    for (int frame : frames) {
      int group = state.frames().group(frame);
      count(group, -1);
      countWriteback(group, -1);
      rates.get(group).written(jiffies());
    }
    updateThresholds();
  }

  /** A writer goes on, unless the dirty pages were at their hard limit and still are. */
  void pauseEnded(int task) {
    Writer writer = Objects.requireNonNull(writers.get(task));
    writer.paused = false;
    if (writer.atHardLimit && domains.get(writer.group).dirty() > FEW) {
      updateThresholds();
      balance(writer);
    }
    if (!writer.paused) {
      writer.dirtied = 0;
      neighbours.tellFiles(new WriterPaused(task, false));
    }
  }

  /**
   * Whether reclaim can hope for pages that are being read or written; has the dirty ones written.
   */
  boolean willEnd(ReclaimJob job) {
    for (Group group : job.groups) {
      if (state.dirtyFiles().awaitingIo(group) > 0) {
        neighbours.tellFiles(new Sync(false));
        return true;
      }
    }
    return false;
  }

  /** Whether the cgroups of a reclaim have file pages that must still be written. */
  boolean hasDirty(ReclaimJob job) {
    return job.groups.stream().anyMatch(group -> domains.get(group.index()).dirty() > 0);
  }

  private void countWriteback(int group, int pages) {
    machine.addWriteback(pages);
    domains.get(group).addWriteback(pages);
  }

  private void count(int group, int pages) {
    machine.add(pages);
    domains.get(group).add(pages);
  }

  /** Recomputes the machine's thresholds, and ends background writeback below the thresholds. */
  private void updateThresholds() {
    machine.resize(available());
    if (machine.isAboveBackground()) {
      return;
    }
    for (int i = flushing.nextSetBit(0); i >= 0; i = flushing.nextSetBit(i + 1)) {
      if (!resized(i).isAboveBackground()) {
        flushing.clear(i);
        neighbours.tellFiles(new DirtyLevel(i, false));
      }
    }
  }

  /** {@code global_dirtyable_memory}. */
  private long available() {
    return Math.max(0, state.frames().free() - state.watermarks().high()) + state.node().file();
  }

  /** {@code mdtc_calc_avail}: returns the domain of a cgroup, with its thresholds recomputed. */
  private DirtyDomain resized(int index) {
    Group group = state.groups().get(index);
    DirtyDomain domain = domains.get(index);
    long headroom = group.headroom();
    long filePages = domain.seenFilePages(group.filePages());
    long clean = Math.max(0, filePages - domain.seenDirty());
    long cleanElsewhere = Math.max(0, available() - machine.dirty() - clean);
    domain.resize(filePages + Math.min(headroom, cleanElsewhere));
    return domain;
  }

  /** {@code wb_start_background_writeback}. */
  private void startWriteback(int group) {
    if (!flushing.get(group)
        && (machine.isAboveBackground() || domains.get(group).isAboveBackground())) {
      flushing.set(group);
      neighbours.tellFiles(new DirtyLevel(group, true));
    }
  }

  /** One round of {@code balance_dirty_pages}. */
  private void balance(Writer writer) {
    long now = jiffies();
    List<DirtyDomain> own = List.of(machine, resized(writer.group));
    boolean runsFree = own.stream().allMatch(DirtyDomain::runsFree);
    if (machine.isAboveBackground() || !runsFree) {
      startWriteback(writer.group);
    }
    if (runsFree) {
      writer.pausedWhen = now;
      writer.dirtied = 0;
      writer.dirtiedPause = own.stream().mapToLong(DirtyDomain::pollInterval).min().orElseThrow();
      return;
    }
    writer.exceeded = own.stream().anyMatch(DirtyDomain::isExceeded);
    double position =
        own.stream().map(DirtyDomain::positionRatio).min(Comparator.naturalOrder()).orElseThrow();
    DirtyRate rate = rates.get(writer.group);
    if (rate.isDue(now)) {
      rate.update(now, own);
    }
    long ratelimit = rate.taskRatelimit(position);
    long maxPause = rate.maxPause(domains.get(writer.group).dirty());
    Pace pace = rate.pace(maxPause, ratelimit);
    writer.atHardLimit = ratelimit == 0;
    long period = writer.atHardLimit ? maxPause : DirtyRate.HZ * writer.dirtied / ratelimit;
    long pause =
        writer.atHardLimit || writer.pausedWhen < 0 ? period : period - (now - writer.pausedWhen);
    if (pause < pace.minPause() && !writer.atHardLimit) {
      skipPause(writer, period, pause);
      return;
    }
    writer.pausedWhen = now + Math.min(pause, 2 * maxPause);
    writer.dirtiedPause = pace.pages();
    writer.paused = true;
    neighbours.tellFiles(new WriterPaused(writer.task, true));
    // A timer never expires early, so the timer wheel adds one tick.
    long end = (now + Math.min(pause, maxPause) + 1) * JIFFY_NANOS;
    clock.tellAfter(end - clock.now(), self, new PauseEnded(writer.task));
  }

  /** The time that a writer spent on other work counts as its pause, up to one second. */
  private void skipPause(Writer writer, long period, long pause) {
    if (pause < -DirtyRate.HZ) {
      writer.pausedWhen = jiffies();
      writer.dirtied = 0;
    } else if (period > 0) {
      writer.pausedWhen += period;
      writer.dirtied = 0;
    } else if (writer.dirtiedPause <= writer.dirtied) {
      writer.dirtiedPause += writer.dirtied;
    }
  }

  private long jiffies() {
    return clock.now() / JIFFY_NANOS;
  }
}
