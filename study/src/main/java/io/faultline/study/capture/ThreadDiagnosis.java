package io.faultline.study.capture;

import io.faultline.trace.CaptureFacts;
import io.faultline.config.CaptureExperiment;
import org.jspecify.annotations.Nullable;
import io.faultline.trace.SwapIn;
import java.util.List;
import io.faultline.config.KernelRule;
import io.faultline.config.Release;
import io.faultline.trace.Capture;
/** Judges a thread by its captured swap-ins alone. Nothing is emulated. */
final class ThreadDiagnosis {
  /** A healthy thread misses at most this many times as often as with full windows. */
  private static final int TOLERATED = 2;

  private final CaptureFacts facts;
  private final Release kernel;
  private final boolean vmaReadahead;
  private final List<SwapIn> swapIns;
  private final List<List<SwapIn>> streams;

  // These count only the swap-ins of the streams.
  private long inOrder;
  private long misses;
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
    long byPage = stream.stream().mapToLong(each -> each.page() / window).distinct().count();
    inOrder += stream.size();
    misses += stream.stream().filter(SwapIn::missed).count();
    missNanos += stream.stream().filter(SwapIn::missed).mapToLong(SwapIn::nanos).sum();
    fullWindows += byPage;
    fullWindowsOfKernel += bySlot ? stream.stream().map(each -> each.slot().block(window)).distinct().count() : byPage;
    for (int i = 1; bySlot && i < stream.size(); i++) { jumps += jumps(stream.get(i - 1), stream.get(i)) ? 1 : 0; }
  }

  /** Whether two pages lie further apart on swap than in their mapping. */
  private static boolean jumps(SwapIn from, SwapIn to) {
    return from.slot().area() != to.slot().area() || Math.abs(to.slot().offset() - from.slot().offset()) > Math.abs(to.page() - from.page());
  }

  /** Nothing is read ahead from zram, where it would hide no latency. */
  private int window(SwapIn first) {
    boolean alone = facts.isZram(first.slot().area()) && (!first.region().shmem() || KernelRule.OBJECTS_SKIP_SWAP_CACHE_TOO.in(kernel));
    return alone ? 1 : facts.window();
  }

  /** Null if the thread has too few swap-ins to tell. */
  @Nullable Verdict verdict() {
    if (swapIns.size() < Streams.SHORTEST) { return null; }
    if (2 * inOrder < swapIns.size()) { return Verdict.RANDOM; }
    // With a window of two pages, even a thread that always misses is within the factor.
    if (misses <= Math.min(TOLERATED * fullWindows, (inOrder + fullWindows) / 2)) { return Verdict.HEALTHY; }
    // Without adjacent misses, a window does not open even where a full one would help.
    boolean layoutExplainsMost = fullWindowsOfKernel - fullWindows > misses - fullWindowsOfKernel;
    return layoutExplainsMost || 2 * jumps > inOrder ? Verdict.SCATTERED : Verdict.TRAPPED;
  }

  int streams() { return streams.size(); }

  double sequentialShare() { return (double) inOrder / swapIns.size(); }

  /** The time of the misses that full windows in the order of the pages would have avoided. */
  long avoidableNanos() { return misses <= fullWindows ? 0 : missNanos / misses * (misses - fullWindows); }
}
