package io.faultline.invariants;

import static io.faultline.invariants.Dice.block;
import static io.faultline.invariants.Dice.size;

import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Draws writes to {@code memory.reclaim} and Senpai controllers. */
final class RandomReclaim {

  /** A write that fails makes 17 calls, each with up to 4 rounds through 13 priorities. */
  private static final long PASSES_OF_A_WRITE = 17 * 4 * 13;

  /** No drawn run lasts so long. The allowance stops growing there, so that a loop is found. */
  private static final long LONGEST_RUN_NANOS = 1_000_000_000_000L;

  private RandomReclaim() {}

  /**
   * The messages that the writers may need up to a virtual time. Each pass asks zswap's shrinker
   * about each cgroup, and each call may look at all pages in vain. A periodic request to zram
   * needs no more than that.
   */
  static LongUnaryOperator messagesUntil(Experiment experiment) {
    long ofWrite =
        2 * PASSES_OF_A_WRITE * experiment.groupTree().size() + 17 * Room.pages(experiment);
    long[] periods =
        Stream.of(
                experiment.memoryReclaims().stream()
                    .mapToLong(write -> write.everyNanos().orElse(Long.MAX_VALUE)),
                experiment.senpais().stream().mapToLong(senpai -> senpai.tickNanos()),
                experiment.devices().stream()
                    .flatMap(device -> device.postProcessing().requests().stream())
                    .mapToLong(request -> request.everyNanos())
                    .filter(period -> period > 0))
            .flatMapToLong(each -> each)
            .toArray();
    return now -> {
      long writes = 0;
      for (long period : periods) {
        writes += 1 + Math.min(now, LONGEST_RUN_NANOS) / period;
      }
      return writes * ofWrite;
    };
  }

  static List<String> of(
      Dice dice, Kernel kernel, List<String> groups, int pages, boolean pushOut) {
    List<String> lines = new ArrayList<>();
    if (!KernelRule.MEMORY_RECLAIM.in(kernel)) {
      return lines;
    }
    for (int i = dice.number("0 0 0 1 1 2"); i > 0; i--) {
      boolean inSetup = !pushOut && dice.percent(40);
      lines.add(
          block(
              "memory-reclaim.r" + i,
              groups.isEmpty() || dice.percent(20) ? "" : "group = " + dice.of(groups),
              "amount = " + size(1 + pages * dice.number("0 5 30 200") / 100),
              inSetup ? "at = setup" : dice.maybe(70, "at", "20us 1ms 30ms"),
              inSetup ? "" : dice.maybe(50, "every", "50ms 1s"),
              swappiness(dice, kernel)));
    }
    if (!groups.isEmpty() && dice.percent(30)) {
      lines.add(
          block(
              "senpai.s",
              "group = " + dice.of(groups),
              dice.maybe(70, "formula", "oomd tmo"),
              dice.maybe(90, "tick", "20ms 200ms"),
              dice.maybe(80, "interval", "0 1"),
              dice.maybe(50, "pressure-pct", "5 100"),
              dice.maybe(70, "max-probe", "0.1 1"),
              dice.maybe(70, "reclaim-ratio", "0.05 1"),
              dice.maybe(90, "limit-min-bytes", "0 64KiB"),
              dice.maybe(60, "swap-validation", "true false"),
              dice.maybe(40, "swap-threshold", "0 0.2 1")));
    }
    return lines;
  }

  private static String swappiness(Dice dice, Kernel kernel) {
    if (!KernelRule.RECLAIM_TAKES_SWAPPINESS.in(kernel)) {
      return "";
    }
    String max = KernelRule.RECLAIM_TAKES_ANON_ONLY.in(kernel) ? " max max" : "";
    return dice.maybe(60, "swappiness", "0 1 100 200" + max);
  }
}
