package io.faultline.invariants;

import io.faultline.config.PhaseAdvice;
import io.faultline.config.Seeds;
import io.faultline.config.TaskLife;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds {@code madvise} calls, shuffled walks, contents of objects and the CPU model arm64 to every
 * fifth {@link RandomExperiment}. It has its own dice, so the rest of the experiment stays the
 * same.
 */
final class RandomAdvice {
  private static final int EVERY = Integer.getInteger("faultline.test.advice-every", 5);
  private static final Pattern MAPPING = Pattern.compile("vma = v\\d|object = o\\d, access = map");

  private RandomAdvice() {}

  static String addedTo(String text, long seed, boolean folios) {
    if (Math.floorMod(seed + 1, EVERY) != 0) {
      return text;
    }
    Dice dice = new Dice(Seeds.derive(seed, "advice"));
    boolean cold = !folios && !Pattern.compile("lru = (?!classic|mglru)").matcher(text).find();
    return text.lines()
        .map(
            line -> {
              String path = line.replaceFirst(" .*", "");
              if (path.contains(".tasks.") && !text.contains(path + ".warm-up")) {
                return task(line, dice, cold);
              } else if (path.startsWith("objects.")) {
                return line + "\n" + contents(path, dice);
              }
              return dice.percent(40) ? line.replace("model = server", "model = arm64") : line;
            })
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String task(String line, Dice dice, boolean cold) {
    String walk =
        dice.percent(50)
            ? line.replaceAll("pattern = (random|reverse)", "pattern = shuffled")
            : line;
    return MAPPING
        .matcher(dice.percent(50) ? walk.replaceAll("chunks = \\d+", "chunks = all") : walk)
        .replaceAll(
            place ->
                Dice.all(
                    place.group(),
                    dice.set("prefetch", "nothing willneed willneed populate-read"),
                    dice.set("cold", cold ? "true true false" : "false")));
  }

  private static String contents(String path, Dice dice) {
    return Dice.block(
        path,
        dice.set("content", "program quarter-random index"),
        dice.maybe(40, "same-filled", "0.1 0.25"),
        dice.maybe(40, "incompressible", "0.1 0.5"),
        dice.maybe(40, "zero-filled", "0.1 0.25"));
  }

  /** The pages that a phase prefetches, each of which may take as many messages as an access. */
  static long prefetchedPages(TaskLife.Phase phase) {
    return phase.advice().prefetch() == PhaseAdvice.Prefetch.NOTHING
        ? 0
        : phase
            .chunks()
            .map(chunks -> chunks.count() * chunks.pages())
            .orElse((long) phase.work().pages());
  }
}
