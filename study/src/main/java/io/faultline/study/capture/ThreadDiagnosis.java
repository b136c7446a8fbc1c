package io.faultline.study.capture;

import io.faultline.actors.observe.SlotOrder;
import io.faultline.study.capture.Streams.Step;
import io.faultline.trace.Capture;
import io.faultline.trace.CapturedLayout.Place;
import io.faultline.trace.SwapIn;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges a thread by its captured swap-ins. Only a scattered one also needs a control run. */
final class ThreadDiagnosis {
  /**
   * A stream is judged in parts of this many full windows, because a trap can begin or end within
   * it.
   */
  private static final int WINDOWS_OF_PART = 4;

  /** The window of the kernel's default {@code vm.page-cluster}. */
  private static final int DEFAULT_WINDOW = 8;

  /** A thread is healthy if a smaller share of its wait is avoidable. */
  private static final double NOTABLE = 0.1;

  private final int window;
  private final boolean vmaReadahead;
  private final List<SwapIn> swapIns;
  private final int streams;
  private long inOrder;

  // These count only the swap-ins of the streams, and only those from a drive.
  private long misses;
  private long starvedMisses;
  private long missNanos;
  private long idealMisses;

  // Of those, these count the ones that the kernel reads ahead by slot.
  private long bySlot;
  private long missesBySlot;
  private long jumps;

  ThreadDiagnosis(Capture capture, int thread, boolean vmaReadahead) {
    this.vmaReadahead = vmaReadahead;
    window = capture.facts().window();
    swapIns = capture.swapIns(thread);
    List<List<Step>> found = Streams.of(swapIns);
    streams = found.size();
    for (List<Step> stream : found) {
      inOrder += stream.size();
      count(stream.stream().filter(step -> isFromDrive(capture, step.swapIn())).toList());
    }
  }

  /** Readahead hides no latency of zram or zswap, because the thread itself decompresses. */
  static boolean isFromDrive(Capture capture, SwapIn swapIn) {
    return !capture.facts().isZram(swapIn.slot().area())
        && !(swapIn.missed() && capture.layout().source(swapIn) == Place.ZSWAP);
  }

  private boolean goesBySlot(SwapIn swapIn) {
    return swapIn.region().shmem() || !vmaReadahead;
  }

  private void count(List<Step> stream) {
    misses += missed(stream).count();
    missNanos += missed(stream).mapToLong(SwapIn::nanos).sum();
    idealMisses += fullWindows(stream, Math.max(DEFAULT_WINDOW, window));
    for (int from = 0; from < stream.size(); from += WINDOWS_OF_PART * window) {
      List<Step> part =
          stream.subList(from, Math.min(stream.size(), from + WINDOWS_OF_PART * window));
      long ofPart = missed(part).count();
      boolean lacksHalfOfItsHits = 2 * ofPart > part.size() + fullWindows(part, window);
      starvedMisses += lacksHalfOfItsHits ? ofPart : 0;
    }
    if (!stream.isEmpty() && goesBySlot(stream.get(0).swapIn())) {
      bySlot += stream.size();
      missesBySlot += missed(stream).count();
      for (int i = 1; i < stream.size(); i++) {
        jumps += jumps(stream.get(i - 1).swapIn(), stream.get(i).swapIn()) ? 1 : 0;
      }
    }
  }

  private static Stream<SwapIn> missed(List<Step> some) {
    return some.stream().map(Step::swapIn).filter(SwapIn::missed);
  }

  private static long fullWindows(List<Step> some, int window) {
    return some.stream().mapToLong(each -> each.position() / window).distinct().count();
  }

  /** Whether two pages lie further apart on swap than in their mapping. */
  private static boolean jumps(SwapIn from, SwapIn to) {
    return from.region().equals(to.region())
        && (from.slot().area() != to.slot().area()
            || Math.abs(to.slot().offset() - from.slot().offset())
                > Math.abs(to.page() - from.page()));
  }

  /**
   * Null if the thread has too few swap-ins to tell.
   *
   * @param savedMisses the misses that a readahead state of its own avoids in a control run
   */
  @Nullable Verdict verdict(long savedMisses) {
    if (swapIns.size() < Streams.SHORTEST) {
      return null;
    }
    if (isRandom(inOrder, swapIns.size())) {
      return Verdict.RANDOM;
    }
    if (looksScattered(missesBySlot) && looksScattered(missesBySlot - savedMisses)) {
      return Verdict.SCATTERED;
    }
    if (avoidableNanos() <= NOTABLE * (double) swapIns.stream().mapToLong(SwapIn::nanos).sum()) {
      return Verdict.HEALTHY;
    }
    if (2 * starvedMisses > misses) {
      return Verdict.TRAPPED;
    }
    return window < DEFAULT_WINDOW ? Verdict.CAPPED : Verdict.HEALTHY;
  }

  /** Whether most of a thread's swap-ins are in no stream. */
  static boolean isRandom(long inOrder, int swapIns) {
    return 2 * inOrder < swapIns;
  }

  private boolean looksScattered(long withMisses) {
    long all = swapIns.stream().filter(this::goesBySlot).count();
    return Scattering.showsIn(
        new SlotOrder.Counts(all, bySlot, bySlot - jumps, withMisses),
        Integer.numberOfTrailingZeros(window));
  }

  int streams() {
    return streams;
  }

  double sequentialShare() {
    return (double) inOrder / swapIns.size();
  }

  /** The time of the misses that full windows in the order of the pages would have avoided. */
  long avoidableNanos() {
    return misses <= idealMisses ? 0 : missNanos / misses * (misses - idealMisses);
  }
}
