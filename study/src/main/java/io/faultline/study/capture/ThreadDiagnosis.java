package io.faultline.study.capture;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.KernelRule;
import io.faultline.config.Release;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureFacts;
import io.faultline.trace.SwapIn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Judges a thread by its captured swap-ins alone. Nothing is emulated. */
final class ThreadDiagnosis {
  /**
   * A stream is judged in parts of this many full windows, because a trap can begin or end within
   * it.
   */
  private static final int WINDOWS_OF_PART = 4;

  private final CaptureFacts facts;
  private final Release kernel;
  private final boolean vmaReadahead;
  private final List<SwapIn> swapIns;
  private final List<List<SwapIn>> streams;

  // These count only the swap-ins of the streams.
  private long inOrder;
  private long misses;
  private long starvedMisses;
  private long missNanos;
  private long fullWindows;
  private long fullWindowsOfKernel;
  private long jumps;

  ThreadDiagnosis(Capture capture, int thread) {
    CaptureExperiment machine = new CaptureExperiment(capture);
    facts = capture.facts();
    kernel = machine.release();
    vmaReadahead = machine.usesVmaReadahead();
    swapIns = capture.swapIns(thread);
    streams = Streams.of(swapIns);
    streams.forEach(this::count);
  }

  private void count(List<SwapIn> stream) {
    int window = window(stream.get(0));
    boolean bySlot = stream.get(0).region().shmem() || !vmaReadahead;
    long byPage = fullWindows(stream, window);
    inOrder += stream.size();
    misses += misses(stream);
    for (int from = 0; from < stream.size(); from += WINDOWS_OF_PART * window) {
      List<SwapIn> part =
          stream.subList(from, Math.min(stream.size(), from + WINDOWS_OF_PART * window));
      boolean lacksHalfOfItsHits = 2 * misses(part) > part.size() + fullWindows(part, window);
      starvedMisses += lacksHalfOfItsHits ? misses(part) : 0;
    }
    missNanos += stream.stream().filter(SwapIn::missed).mapToLong(SwapIn::nanos).sum();
    fullWindows += byPage;
    fullWindowsOfKernel +=
        bySlot ? stream.stream().map(each -> each.slot().block(window)).distinct().count() : byPage;
    for (int i = 1; bySlot && i < stream.size(); i++) {
      jumps += jumps(stream.get(i - 1), stream.get(i)) ? 1 : 0;
    }
  }

  private static long misses(List<SwapIn> some) {
    return some.stream().filter(SwapIn::missed).count();
  }

  private static long fullWindows(List<SwapIn> some, int window) {
    return some.stream().mapToLong(each -> each.page() / window).distinct().count();
  }

  /** Whether two pages lie further apart on swap than in their mapping. */
  private static boolean jumps(SwapIn from, SwapIn to) {
    return from.slot().area() != to.slot().area()
        || Math.abs(to.slot().offset() - from.slot().offset()) > Math.abs(to.page() - from.page());
  }

  /** Nothing is read ahead from zram, where it would hide no latency. */
  private int window(SwapIn first) {
    boolean alone =
        facts.isZram(first.slot().area())
            && (!first.region().shmem() || KernelRule.OBJECTS_SKIP_SWAP_CACHE_TOO.in(kernel));
    return alone ? 1 : facts.window();
  }

  /** Null if the thread has too few swap-ins to tell. */
  @Nullable Verdict verdict() {
    if (swapIns.size() < Streams.SHORTEST) {
      return null;
    }
    if (2 * inOrder < swapIns.size()) {
      return Verdict.RANDOM;
    }
    if (2 * starvedMisses <= misses) {
      return Verdict.HEALTHY;
    }
    // Without adjacent misses, a window does not open even where a full one would help.
    boolean layoutExplainsMost = fullWindowsOfKernel - fullWindows > misses - fullWindowsOfKernel;
    return layoutExplainsMost || 2 * jumps > inOrder ? Verdict.SCATTERED : Verdict.TRAPPED;
  }

  int streams() {
    return streams.size();
  }

  double sequentialShare() {
    return (double) inOrder / swapIns.size();
  }

  /** The time of the misses that full windows in the order of the pages would have avoided. */
  long avoidableNanos() {
    return misses <= fullWindows ? 0 : missNanos / misses * (misses - fullWindows);
  }
}
