package io.faultline.invariants;

import static io.faultline.invariants.Dice.all;
import static io.faultline.invariants.Dice.block;

import io.faultline.config.Experiment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Draws a few tasks that read their pages back from swap at the same time. Unlike those of {@link
 * RandomExperiment}, they often compete for a readahead state.
 *
 * @param setup the machine and all memory
 * @param tasks each has a region of its own
 */
record RandomContention(String setup, List<Task> tasks) {

  /** A task, with the line that defines it. */
  record Task(String name, boolean onTmpfs, String line) {}

  private static final int REGION_PAGES = 1024;

  static RandomContention of(long seed) {
    Dice dice = new Dice(seed);
    List<String> lines = new ArrayList<>();
    lines.add(dice.set("kernel", "\"4.14\" \"6.1\" \"6.12\" \"6.12\" \"6.18\" \"7.3\""));
    lines.add("seed = " + dice.between(0, 999));
    lines.add(dice.set("init", "serial serial serial parallel"));
    lines.add(
        block(
            "machine",
            "memory = 128MiB",
            dice.set("cpus", "1 2 4 4"),
            dice.maybe(25, "page-cluster", "1 2 4 5"),
            dice.maybe(40, "initial-readahead", "hot cold")));
    lines.add(dice.set("devices.d.model", "nvme nvme nvme sata-ssd sata-ssd hard-disk zram"));
    lines.add("swap.s { device = d, size = 64MiB, priority = 1 }");
    if (dice.percent(15)) {
      lines.add("devices.z.model = zram, swap.z { device = z, size = 2MiB, priority = 2 }");
    }
    lines.add(dice.maybe(15, "zswap.enabled", "true"));
    lines.add(dice.maybe(45, "readahead", "cluster"));
    if (dice.percent(15)) {
      lines.add(dice.set("readahead.algorithm", "leap dickins-2012-11 khlebnikov-2012 fixed"));
    }
    if (lines.contains("devices.d.model = zram")) { // where a choice of readahead would be refused
      boolean chosen = lines.stream().anyMatch(line -> line.startsWith("readahead.algorithm"));
      lines.add(chosen ? "readahead.reach = kernel" : "");
    }
    lines.add(dice.maybe(5, "patches.proposed-readahead", "true"));
    int tmpfsChance = dice.number("0 0 50 100");
    int count = dice.between(2, 4);
    boolean threads = dice.percent(40);
    List<Task> tasks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String process = threads ? "p" : "p" + i;
      boolean tmpfs = dice.percent(tmpfsChance);
      lines.add(
          tmpfs
              ? block("objects.o" + i, "pages = " + REGION_PAGES, "populate = true")
              : block(
                  "processes." + process + ".vmas.v",
                  "pages = " + REGION_PAGES * (threads ? count : 1),
                  "populate = true"));
      String place =
          tmpfs
              ? "object = o" + i + ", access = map"
              : "vma = v, first-page = " + (threads ? REGION_PAGES * i : 0);
      boolean ordered = i == 0 || (i > 1 && dice.percent(30));
      String work = ordered ? scan(dice) : lookup(dice);
      tasks.add(
          new Task(
              process + ".t" + i,
              tmpfs,
              block("processes." + process + ".tasks.t" + i, place, work)));
    }
    if (seed > 10 && seed % 2 == 0 && lines.get(0).matches(".*(6\\.18|7\\.3).*")) {
      lines.add("used-swap { size = 32MiB, freed = 12MiB }"); // These kernels fill the holes first.
    }
    return new RandomContention(String.join("\n", lines) + "\n", tasks);
  }

  private static String scan(Dice dice) {
    return all(
        dice.set("pages", "128 256"),
        dice.set("pattern", "sequential sequential sequential reverse strided,stride=2"),
        dice.maybe(70, "start", "300us 1ms"),
        dice.maybe(60, "think", "5us 50us 200us"));
  }

  private static String lookup(Dice dice) {
    return all(
        "pages = " + REGION_PAGES,
        dice.set("accesses", "200 600"),
        dice.set("pattern", "random random zipf,exponent=0.6"),
        dice.maybe(30, "think", "5us 50us"));
  }

  String text() {
    return setup + String.join("\n", tasks.stream().map(Task::line).toList()) + "\n";
  }

  /**
   * The experiment in which the other tasks keep their memory, but start after this one has ended.
   */
  String alone(String name) {
    return without(other -> !other.equals(name));
  }

  /** The experiment in which some tasks start after all others have ended. */
  String without(Predicate<String> absent) {
    // The order depends on what the tasks do, and decides whose pages go to which swap area.
    Experiment together = CheckedRun.read(text()).arranged();
    List<String> order = new ArrayList<>();
    together.processes().forEach(process -> order.add(process.name()));
    together.objects().forEach(object -> order.add(object.name()));
    StringBuilder text = new StringBuilder(text() + "order = " + order + "\n");
    for (Task other : tasks) {
      if (absent.test(other.name())) {
        String path = "processes." + other.name().replace(".", ".tasks.");
        text.append(block(path, "start = 100s", "accesses = 1")).append('\n');
      }
    }
    return text.toString();
  }
}
