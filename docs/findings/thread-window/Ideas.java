import io.faultline.actors.readahead.FaultAwareHeuristic;
import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.FaultContext.Backing;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.protocol.Parameters;
import java.util.Map;
import java.util.TreeMap;

/** Designs for the global counter, written with the public API. See trade-offs.conf. */
public final class Ideas implements FaultAwareHeuristic {

  public enum Idea {
    KERNEL,
    OWN,
    LARGER,
    HALF,
    PROBE,
    BACKEND,
    RATIO,
    EVICTIONS,
    DEBT
  }

  private static final class Task {
    final ReadaheadState own = ReadaheadState.cold();
    int misses;
    int debt;
    double used;
    double read = 1;
    long evictionsSeen;
    int carefulUntil;
  }

  private static final class Shared extends ReadaheadState {
    final Map<Integer, Task> tasks = new TreeMap<>();
    long misses;
    long evictions;

    Shared(int hits, long previous, int window) {
      super(hits, previous, window);
    }

    Task of(FaultContext fault) {
      return tasks.computeIfAbsent(fault.task(), any -> new Task());
    }
  }

  private final Idea idea;

  public Ideas(Parameters p) {
    idea = p.choice("idea", Idea.DEBT);
  }

  @Override
  public ReadaheadState newState(int hits, long previousPosition, int lastWindow) {
    return new Shared(hits, previousPosition, lastWindow);
  }

  @Override
  public boolean hearsOfEvictions() {
    return idea == Idea.EVICTIONS;
  }

  @Override
  public void unusedDropped(ReadaheadState state, int pages) {
    ((Shared) state).evictions += pages;
  }

  @Override
  public void hit(ReadaheadState state, long position, boolean flagged, FaultContext fault) {
    Task task = ((Shared) state).of(fault);
    state.hit();
    task.own.hit();
    task.used++;
    task.debt = Math.max(0, task.debt - 8);
  }

  @Override
  public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
    Shared all = (Shared) state;
    Task task = all.of(fault);
    all.misses++;
    task.misses++;
    if (task.evictionsSeen != all.evictions) {
      task.evictionsSeen = all.evictions;
      task.carefulUntil = task.misses + 512;
    }
    boolean adjacent = Math.abs(position - task.own.previousPosition()) == 1;
    boolean zswap = fault.backing() == Backing.ZSWAP;
    boolean rotating = fault.backing() == Backing.ROTATING;
    int largest = 1 << pageCluster;
    int own = task.own.window(position, pageCluster);
    int shared = all.window(position, pageCluster);
    int window =
        switch (idea) {
          case KERNEL -> shared;
          case OWN -> own;
          case LARGER -> Math.max(own, shared);
          case HALF -> zswap ? own : Math.max(own, rotating ? shared : shared / 2);
          case PROBE -> all.misses % 17 == 0 ? largest : shared;
          case BACKEND -> zswap ? 1 : rotating ? largest : shared;
          case RATIO -> Math.min(largest, byRatio(task, adjacent));
          case EVICTIONS -> zswap || task.misses < task.carefulUntil ? own : Math.max(own, shared);
          case DEBT -> zswap || task.debt >= 512 ? own : Math.max(own, shared);
        };
    task.debt = Math.min(1024, task.debt + window - 1);
    task.used *= 0.95;
    task.read = Math.max(1, 0.95 * task.read + window - 1);
    return window;
  }

  private static int byRatio(Task task, boolean adjacent) {
    double ratio = task.used / task.read;
    if (ratio > 0.25) {
      return ratio > 0.5 ? Integer.MAX_VALUE : 4;
    }
    return ratio > 0.12 || adjacent || task.misses % 16 == 0 ? 2 : 1;
  }
}
