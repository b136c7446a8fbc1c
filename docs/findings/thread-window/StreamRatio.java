import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.protocol.Parameters;
import java.util.Arrays;

/**
 * Finds streams among interleaved faults, and keeps their hits out of the shared counter.
 *
 * <p>It does not ask which thread faulted, so a stream stands in for a thread. Three recent
 * faults at equal distances start one. Every other miss gets a window from the recent hit ratio of
 * such misses, with an occasional probe so that a window of one page is no trap.
 */
public final class StreamRatio implements ReadaheadHeuristic {
  private static final int STREAMS = 16;
  private static final int HISTORY = 32;
  private static final int LIFETIME = 128; // in misses

  private final int maxStride;
  private final double threshold;

  public StreamRatio(Parameters p) {
    maxStride = p.integer("max-stride", 1, 1, 1024);
    threshold = p.number("threshold", 0.1, 0, 1);
  }

  private static final class Stream {
    long start;
    long stride;
    long seen;
    int window;
    int hits;

    /** The number of strides from the last miss to this position, or -1. */
    long steps(long position, long now) {
      if (stride == 0 || now - seen > LIFETIME || (position - start) % stride != 0) {
        return -1;
      }
      return (position - start) / stride;
    }
  }

  private static final class State extends ReadaheadState {
    final Stream[] streams = new Stream[STREAMS];
    final long[] history = new long[HISTORY];
    int next;
    long misses;
    long stride;
    double used = 4;
    double read = 4;

    State(int hits, long previous, int window) {
      super(hits, previous, window);
      Arrays.setAll(streams, i -> new Stream());
      Arrays.fill(history, Long.MIN_VALUE / 4);
    }

    void remember(long position) {
      history[next] = position;
      next = (next + 1) % HISTORY;
    }
  }

  @Override
  public ReadaheadState newState(int hits, long previousPosition, int lastWindow) {
    return new State(hits, previousPosition, lastWindow);
  }

  @Override
  public void hit(ReadaheadState state, long position, boolean flagged) {
    if (!flagged) {
      return;
    }
    State s = (State) state;
    for (Stream stream : s.streams) {
      long steps = stream.steps(position, s.misses);
      if (steps > 0 && steps < stream.window) {
        stream.hits++;
        return;
      }
    }
    s.remember(position); // Without this, windows of 8 pages look like a stride of 8.
    s.hit();
  }

  @Override
  public int window(ReadaheadState state, long position, int pageCluster) {
    State s = (State) state;
    int max = 1 << pageCluster;
    s.misses++;
    s.stride = 0;
    for (Stream stream : s.streams) {
      long steps = stream.steps(position, s.misses);
      if (steps == stream.window || (stream.hits > 0 && steps > 0 && steps <= 2L * stream.window)) {
        return follow(s, stream, position, Math.min(max, 2 * stream.window));
      }
    }
    long stride = detect(s, position);
    s.remember(position);
    if (stride != 0) {
      Stream oldest = s.streams[0];
      for (Stream stream : s.streams) {
        oldest = stream.seen < oldest.seen ? stream : oldest;
      }
      oldest.stride = stride;
      return follow(s, oldest, position, Math.min(max, Math.abs(stride) == 1 ? max : 2));
    }
    s.used = 0.98 * s.used + s.hits();
    double ratio = s.used / s.read / threshold;
    int window = ratio > 3 ? max : ratio > 2 ? 4 : ratio > 1 || s.misses % 17 == 0 ? 2 : 1;
    window = Math.min(window, max);
    s.read = Math.max(1, 0.98 * s.read + window - 1);
    s.set(0, position, window);
    return window;
  }

  private static int follow(State s, Stream stream, long position, int window) {
    stream.start = position;
    stream.window = window;
    stream.hits = 0;
    stream.seen = s.misses;
    s.stride = stream.stride;
    return window;
  }

  private long detect(State s, long position) {
    long best = 0;
    for (long second : s.history) {
      long d = position - second;
      if (d != 0 && Math.abs(d) <= maxStride && (best == 0 || Math.abs(d) < Math.abs(best))) {
        for (long first : s.history) {
          best = second - first == d ? d : best;
        }
      }
    }
    return best;
  }

  @Override
  public long stride(ReadaheadState state) {
    return ((State) state).stride;
  }
}
