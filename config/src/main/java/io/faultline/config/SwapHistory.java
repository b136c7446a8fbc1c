package io.faultline.config;

import io.faultline.config.pattern.SplitMix64;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The swapping that precedes an experiment with {@code used-swap}. It names only pages and CPUs, so
 * the emulated or recorded kernel chooses the slots. Its shape is assumed.
 *
 * <p>All pages are swapped out in order. In each of four rounds, random pages are swapped in, and
 * out again in the order of their faults. Random pages are then swapped in for good, and finally
 * the owner of a range of pages exits.
 */
public final class SwapHistory {
  /** Carries the history out. Pages count from 0 to below {@link UsedSwapSpec#peakPages}. */
  public interface Steps {
    /** A page gets a slot. */
    void swapOut(int cpu, int page);

    /** A page gives up its slot. */
    void free(int cpu, int page);
  }

  private static final int ROUNDS = 4;

  /** Another CPU is drawn after so many steps. */
  private static final int BURST = 256;

  private final SplitMix64 random;
  private final int cpus;
  private int cpu;
  private long taken;

  private SwapHistory(Experiment experiment) {
    random = new SplitMix64(Seeds.derive(experiment.seed(), UsedSwapSpec.KEY));
    cpus = experiment.machine().cpus();
  }

  /** Takes the steps of an experiment's history, if it has one. */
  public static void play(Experiment experiment, Steps steps) {
    experiment.usedSwap().ifPresent(used -> new SwapHistory(experiment).play(used, steps));
  }

  /** How many {@link Steps} a history has. */
  public static long steps(UsedSwapSpec used) {
    return used.peakPages() + 2L * ROUNDS * (used.freedPages() / 4) + used.freedPages();
  }

  private void play(UsedSwapSpec used, Steps steps) {
    int[] all = IntStream.range(0, used.peakPages()).toArray();
    int quarter = used.freedPages() / 4;
    for (int page : all) {
      steps.swapOut(nextCpu(), page);
    }
    for (int round = 0; round < ROUNDS; round++) {
      int[] touched = draw(all, quarter);
      for (int page : touched) {
        steps.free(nextCpu(), page);
      }
      for (int page : touched) {
        steps.swapOut(nextCpu(), page);
      }
    }
    int firstExiting = all.length - quarter;
    for (int page : draw(IntStream.range(0, firstExiting).toArray(), used.freedPages() - quarter)) {
      steps.free(nextCpu(), page);
    }
    for (int page = firstExiting; page < all.length; page++) {
      steps.free(nextCpu(), page);
    }
  }

  /** Draws distinct pages, which reorders the array. */
  private int[] draw(int[] pages, int count) {
    for (int i = 0; i < count; i++) {
      int other = i + random.nextBelow(pages.length - i);
      int page = pages[other];
      pages[other] = pages[i];
      pages[i] = page;
    }
    return Arrays.copyOf(pages, count);
  }

  private int nextCpu() {
    if (taken++ % BURST == 0) {
      cpu = random.nextBelow(cpus);
    }
    return cpu;
  }
}
