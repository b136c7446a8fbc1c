package io.faultline.actors.swap;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The plugs that are under way, each under a number that is used again once it is done. */
public final class PlugTable {

  private @Nullable PlugInFlight[] plugs = new PlugInFlight[64];
  private int numbers;
  private int[] left = new int[64];
  private int[] unused = new int[64];
  private int unusedCount;

  /**
   * Notes a plug.
   *
   * @param pages number of pages that will be reported done
   * @return its number
   */
  int open(PlugInFlight plug, int pages) {
    int number;
    if (unusedCount > 0) {
      number = unused[--unusedCount];
    } else {
      number = numbers++;
      if (number == left.length) {
        plugs = Arrays.copyOf(plugs, 2 * number);
        left = Arrays.copyOf(left, 2 * number);
        unused = Arrays.copyOf(unused, 2 * number);
      }
    }
    plugs[number] = plug;
    left[number] = pages;
    return number;
  }

  PlugInFlight get(int number) {
    PlugInFlight plug = plugs[number];
    if (plug == null) {
      throw new IllegalStateException("plug " + number + " is not under way");
    }
    return plug;
  }

  /** Some pages of a plug are done; with the last, its number is free. */
  void completed(int number, int pages) {
    left[number] -= pages;
    if (left[number] == 0) {
      plugs[number] = null;
      unused[unusedCount++] = number;
    }
  }

  /** The slots of all. */
  LongStream entries() {
    return Arrays.stream(plugs)
        .flatMapToLong(plug -> plug == null ? LongStream.empty() : Arrays.stream(plug.entries()));
  }

  /** Whether a page that zswap writes back, or that a task prefetches, may wait for its frame. */
  public boolean awaitsFrame() {
    for (int number = 0; number < numbers; number++) {
      PlugInFlight plug = plugs[number];
      if (plug != null && (plug.writesBack() || plug.prefetches())) {
        return true;
      }
    }
    return false;
  }
}
