package io.faultline.app.serve;

import io.faultline.actors.machine.MachineView;
import io.faultline.actors.machine.Spectator;
import io.faultline.actors.observe.LedgerListener;
import io.faultline.actors.observe.LedgerRows;
import io.faultline.app.chart.Palette;
import io.faultline.app.events.WindowStory;
import io.faultline.app.run.Cast;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.SwapAreaSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a film of a run. However long the run is, the film has at most 256 frames: when they are
 * used up, every second one goes. Counts are sums since the beginning, so that nothing is lost by
 * that.
 */
final class Camera implements Spectator {

  /** A run so far. */
  record Film(
      List<String> tasks,
      List<String> owners,
      List<String> devices,
      List<String> areas,
      List<Frame> frames) {}

  /**
   * A moment, in nanoseconds of the measured phase.
   *
   * @param pages of the windows of each task
   * @param spent hits, by earner and spender
   * @param held requests of each device, times the nanoseconds for which it held them
   */
  record Frame(
      long nanos,
      long[] calls,
      long[] pages,
      long[] earned,
      long[][] spent,
      long[] held,
      Census.Count where) {}

  static final int MOST_FRAMES = 256;

  /** A story keeps every decision. */
  static final int MOST_TOLD = 200_000;

  /** So that looking at all pages takes less time than the run between two looks. */
  private static final int PTES_AN_INSTANT = 64;

  private static final long SHOWN_EVERY_NANOS = 200_000_000;

  private final Experiment experiment;
  private final Consumer<Film> audience;
  private final Cast devices;
  private final long[] calls = new long[Palette.SERIES];
  private final long[] pages = new long[Palette.SERIES];
  private final long[] earned = new long[Palette.SERIES];
  private final long[][] spent = new long[Palette.SERIES][Palette.SERIES];
  private final long[] held;
  private final int[] holds;
  private List<Frame> frames = new ArrayList<>();
  private Cast tasks = Cast.inOrder(List.of());
  private Stories stories = new Stories(List.of());
  private @Nullable MachineView view;
  private @Nullable Census census;
  private long beganAt;
  private long restedAt;
  private long apart = 1 << 12;
  private long nextAt;
  private long instants;
  private long decisions;
  private long shownAt = System.nanoTime();

  /** A camera that shows what it has five times a second, and at the end. */
  Camera(Experiment experiment, Consumer<Film> audience) {
    this.experiment = experiment;
    this.audience = audience;
    devices = Cast.inOrder(experiment.devices().stream().map(DeviceSpec::name).toList());
    held = new long[devices.size()];
    holds = new int[experiment.devices().size()];
  }

  @Override
  public void begins(long nanos, MachineView seen) {
    beganAt = nanos;
    restedAt = nanos;
    view = seen;
    tasks = Cast.inOrder(seen.tasks());
    stories = new Stories(tasks.names());
    census = new Census(seen, experiment.swapAreas().size());
    take(0, false);
  }

  @Override
  public LedgerListener counter(String name, LedgerRows rows) {
    return new LedgerListener() {
      @Override
      public void hit(long nanos, int earner, int provider, int left) {
        earned[tasks.part(earner)]++;
      }

      @Override
      public void decision(
          long nanos, int spender, int window, int[] taken, int left, boolean stolen) {
        int task = tasks.part(spender);
        calls[task] += window > 0 ? 1 : 0;
        pages[task] += window;
        for (int earner = 0; earner < rows.boot(); earner++) {
          spent[tasks.part(earner)][task] += taken[earner];
        }
        if (++decisions <= MOST_TOLD) {
          stories.decided(nanos - beganAt, name, rows, spender, window, taken);
        }
      }
    };
  }

  @Override
  public boolean atRest(long nanos, boolean last) {
    for (int device = 0; device < holds.length; device++) {
      held[devices.part(device)] += holds[device] * (nanos - restedAt);
      holds[device] = Objects.requireNonNull(view).requests(device);
    }
    restedAt = nanos;
    instants++;
    if (last || nanos - beganAt >= nextAt) {
      take(nanos - beganAt, last);
    }
    return true;
  }

  private void take(long nanos, boolean last) {
    Census counter = Objects.requireNonNull(census);
    Census.Count where;
    if (last || instants * PTES_AN_INSTANT >= counter.ptes()) {
      where = counter.count();
      instants = 0;
    } else {
      where = frames.get(frames.size() - 1).where();
    }
    while (frames.size() >= MOST_FRAMES) {
      thin();
    }
    long[][] flow =
        Arrays.stream(spent).limit(tasks.size()).map(this::ofTasks).toArray(long[][]::new);
    frames.add(
        new Frame(
            nanos, ofTasks(calls), ofTasks(pages), ofTasks(earned), flow, held.clone(), where));
    nextAt = (nanos / apart + 1) * apart;
    if (last || System.nanoTime() - shownAt > SHOWN_EVERY_NANOS) {
      audience.accept(
          new Film(
              tasks.names(),
              counter.owners.names(),
              devices.names(),
              experiment.swapAreas().stream().map(SwapAreaSpec::name).toList(),
              List.copyOf(frames)));
      shownAt = System.nanoTime();
    }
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
