package io.faultline.app.serve;

import io.faultline.actors.machine.MachineObserver;
import io.faultline.actors.machine.MachineView;
import io.faultline.actors.observe.LedgerEntry;
import io.faultline.actors.observe.LedgerRows;
import io.faultline.actors.readahead.VmaReadahead;
import io.faultline.actors.workload.TaskRecord;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.LockClass;
import io.faultline.config.ReadaheadSpec;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.TracedObjects;
import io.faultline.protocol.Tracepoints.Topic;
import io.faultline.protocol.observation.Observation;
import io.faultline.study.chart.Palette;
import io.faultline.study.events.WindowStory;
import io.faultline.study.report.Cast;
import io.faultline.study.runs.SingleRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a film of a run, or of a time range of it. However long the run is, the film has at most
 * 256 frames: when they are used up, every second one goes. Counts are sums since the beginning, so
 * that nothing is lost by that.
 */
final class Camera implements MachineObserver {

  /** A run so far. */
  record Film(
      List<String> tasks,
      List<String> owners,
      List<String> vmas,
      List<String> devices,
      List<String> areas,
      List<Lanes.Lane> lanes,
      List<Kill> kills,
      Contention contention,
      int largestWindow,
      List<Frame> frames,
      Map<String, String> colorGroups) {}

  /** A process that was killed; {@code nanos} is negative in the setup phase. */
  record Kill(long nanos, String process, String killer, String why) {}

  /**
   * A moment, in nanoseconds of the measured phase.
   *
   * @param pages of the windows of each task
   * @param decided when each task last chose a window
   * @param spent hits, by earner and spender
   * @param held requests of each device, times the nanoseconds for which it held them
   * @param busy nanoseconds, by lane and activity
   * @param faults major faults of each task
   * @param readAhead the pages that each task has read ahead
   * @param ahead those of them that wait for their use now
   * @param some nanoseconds in which some thread was stalled on memory
   * @param full nanoseconds in which all threads with work were
   * @param spun nanoseconds for which CPUs spun, by lock class
   */
  record Frame(
      long nanos,
      long[] calls,
      long[] pages,
      long[] decided,
      long[] earned,
      long[][] spent,
      long[] held,
      long[][] busy,
      long[] accesses,
      long[] faults,
      long[] readAhead,
      long[] ahead,
      long some,
      long full,
      long[] spun,
      long shootdowns,
      Census.Count where) {}

  static final int MOST_FRAMES = 256;

  /** A story keeps every decision. */
  static final int MOST_TOLD = 200_000;

  /** So that looking at all pages takes less time than the run between two looks. */
  private static final int PTES_AN_INSTANT = 64;

  /** A short range has few instants, so it may look as often as if it had so many more. */
  private static final int INSTANTS_FOR_A_RANGE = 1 << 17;

  /**
   * Before its range, a film has one frame. It is taken again each time this fraction of the
   * remaining time has passed, so it ends up close to the last instant before the range.
   */
  private static final int APPROACH = 256;

  private static final long SHOWN_EVERY_NANOS = 200_000_000;

  private final Experiment experiment;
  private final Consumer<Film> audience;
  private final long from;
  private final long to;
  private final int firstSlot;
  private final Cast devices;
  private final long[] calls = new long[Palette.SERIES];
  private final long[] pages = new long[Palette.SERIES];
  private final long[] decided = new long[Palette.SERIES];
  private final long[] earned = new long[Palette.SERIES];
  private final long[][] spent = new long[Palette.SERIES][Palette.SERIES];
  private final long[] held;
  private final int[] holds;
  private List<Frame> frames = new ArrayList<>();
  private Cast tasks = Cast.inOrder(List.of());
  private Stories stories = new Stories(List.of());
  private @Nullable MachineView view;
  private @Nullable Census census;
  private @Nullable Lanes lanes;
  private long restedAt;
  private long apart;
  private long nextAt;
  private long instants;
  private int killedAtCount;
  private long decisions;

  /** The first picture is due after a quarter of the usual time. */
  private long shownAt = System.nanoTime() - SHOWN_EVERY_NANOS * 3 / 4;

  /** A camera that shows what it has five times a second, and at the end. */
  Camera(Experiment experiment, Consumer<Film> audience) {
    this(experiment, 0, Long.MAX_VALUE, Census.WHOLE, audience);
  }

  /** A camera that ends the run after a time range, and shows only the complete film of it. */
  Camera(Experiment experiment, long from, long to, int firstSlot, Consumer<Film> audience) {
    this.experiment = experiment.arranged();
    this.audience = audience;
    this.from = from;
    this.to = to;
    this.firstSlot = firstSlot;
    apart = isWhole() ? 1 << 12 : (to - from) / (MOST_FRAMES - 4) + 1;
    devices = Cast.inOrder(this.experiment.devices().stream().map(DeviceSpec::name).toList());
    held = new long[devices.size()];
    holds = new int[experiment.devices().size()];
  }

  /** Repeats a run up to the end of a range, and returns the complete film of that range. */
  static Film film(Experiment experiment, long from, long to, int firstSlot) {
    List<Film> films = new ArrayList<>();
    new SingleRun(experiment)
        .watchedBy(new Camera(experiment, from, to, firstSlot, films::add))
        .runForObserver();
    return films.get(films.size() - 1);
  }

  private boolean isWhole() {
    return to == Long.MAX_VALUE;
  }

  @Override
  public void begins(MachineView seen) {
    view = seen;
    tasks = Cast.ofTasks(experiment, seen.tasks());
    stories = new Stories(tasks.names());
    census = new Census(seen, experiment, firstSlot);
    lanes = new Lanes(seen, tasks);
    take(0, false);
  }

  @Override
  public List<Topic> topics() {
    return List.of(Topic.LEDGER);
  }

  @Override
  public void observe(Observation entry) {
    LedgerRows rows = Objects.requireNonNull(view).rows();
    if (entry instanceof LedgerEntry.Earned hit) {
      earned[tasks.part(rows.of(hit.thread()))]++;
    } else if (entry instanceof LedgerEntry.Spent decision) {
      int task = tasks.part(rows.of(decision.thread()));
      if (decision.window() > 0) {
        calls[task]++;
        pages[task] += decision.window();
        decided[task] = decision.nanos();
      }
      decision
          .taken()
          .headMap(rows.boot())
          .forEach((earner, hits) -> spent[tasks.part(earner)][task] += hits);
      if (isWhole() && ++decisions <= MOST_TOLD) {
        stories.decided(decision, rows);
      }
    }
  }

  @Override
  public boolean atRest(long nanos, boolean last) {
    for (int device = 0; device < holds.length; device++) {
      held[devices.part(device)] += holds[device] * (nanos - restedAt);
      holds[device] = Objects.requireNonNull(view).requests(device);
    }
    Objects.requireNonNull(lanes).atRest(nanos, nanos - restedAt);
    restedAt = nanos;
    instants++;
    boolean ends = last || nanos >= to;
    if (ends || nanos >= nextAt) {
      take(nanos, ends);
    }
    return !ends;
  }

  private void take(long nanos, boolean last) {
    Census counter = Objects.requireNonNull(census);
    Lanes threads = Objects.requireNonNull(lanes);
    MachineView seen = Objects.requireNonNull(view);
    int killed = seen.victims().size();
    if (!isWhole() && nanos >= from && frames.size() == 1) {
      instants += INSTANTS_FOR_A_RANGE;
    }
    Census.Count where;
    if (last || killed > killedAtCount || instants * PTES_AN_INSTANT >= counter.ptes()) {
      where = counter.count();
      killedAtCount = killed;
      instants = Math.max(0, instants - counter.ptes() / PTES_AN_INSTANT);
    } else {
      where = frames.get(frames.size() - 1).where();
    }
    if (nanos < from) {
      frames.clear();
    }
    while (frames.size() >= MOST_FRAMES) {
      thin();
    }
    long[][] flow =
        Arrays.stream(spent).limit(tasks.size()).map(this::ofTasks).toArray(long[][]::new);
    frames.add(
        new Frame(
            nanos,
            ofTasks(calls),
            ofTasks(pages),
            ofTasks(decided),
            ofTasks(earned),
            flow,
            held.clone(),
            threads.busy(),
            threads.sums(TaskRecord::accesses),
            threads.sums(TaskRecord::majorFaults),
            threads.sumsOfThreads(seen::readAhead),
            threads.sumsOfThreads(seen::awaitingUse),
            nanos == 0 ? 0 : seen.someNanos(nanos),
            nanos == 0 ? 0 : seen.fullNanos(nanos),
            Arrays.stream(LockClass.values())
                .mapToLong(lock -> lock.sleeps() ? 0 : seen.lockWaitNanos(lock))
                .toArray(),
            seen.shootdowns().count(),
            where));
    nextAt = nanos < from ? nanos + (from - nanos) / APPROACH : (nanos / apart + 1) * apart;
    if (last || (isWhole() && System.nanoTime() - shownAt > SHOWN_EVERY_NANOS)) {
      audience.accept(
          new Film(
              tasks.names(),
              counter.owners.names(),
              counter.vmas.names(),
              devices.names(),
              experiment.swapAreas().stream().map(SwapAreaSpec::name).toList(),
              threads.all(),
              kills(),
              Contention.of(seen.locks(nanos)),
              largestWindow(),
              List.copyOf(frames),
              tasks.colorGroups()));
      shownAt = System.nanoTime();
    }
  }

  /** The kernel's rule has a lower ceiling around addresses, which does not apply to tmpfs. */
  private int largestWindow() {
    ReadaheadSpec spec = experiment.readahead();
    boolean hasCeiling =
        spec.algorithm().equals(ReadaheadSpec.HITS)
            && spec.placement() == ReadaheadSpec.Placement.ADDRESSES
            && TracedObjects.withStated(experiment).isEmpty();
    return 1
        << Math.min(
            experiment.machine().pageCluster(), hasCeiling ? VmaReadahead.ORDER_CEILING : 30);
  }

  private List<Kill> kills() {
    return Objects.requireNonNull(view).victims().stream()
        .map(
            victim -> new Kill(victim.atNanos(), victim.process(), victim.killedBy(), victim.why()))
        .toList();
  }

  private long[] ofTasks(long[] counts) {
    return Arrays.copyOf(counts, tasks.size());
  }

  private void thin() {
    apart *= 2;
    List<Frame> kept = new ArrayList<>();
    for (Frame frame : frames) {
      if (kept.isEmpty() || frame.nanos / apart > kept.get(kept.size() - 1).nanos / apart) {
        kept.add(frame);
      }
    }
    frames = kept;
  }

  List<WindowStory.Episode> episodes() {
    return stories.episodes();
  }

  /** Whether the episodes reach to the end. */
  boolean toldAll() {
    return decisions <= MOST_TOLD;
  }
}
