package io.faultline.invariants;

import static io.faultline.invariants.Dice.block;
import static io.faultline.invariants.Dice.size;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws several tasks under a small cgroup limit. Some reclaim while others fill new pages or read
 * through readahead windows, so the steps that actors combine often end at another task's event.
 */
final class RandomSmallLimit {

  private RandomSmallLimit() {}

  static String text(long seed) {
    Dice dice = new Dice(seed);
    List<String> lines = new ArrayList<>();
    String kernel = dice.word("4.14 5.6 6.1 6.12 6.18 7.3 7.3");
    lines.add("kernel = \"" + kernel + "\"");
    lines.add("seed = " + dice.between(0, 999));
    lines.add(
        block(
            "machine",
            dice.set("cpus", "1 2 2 4 8"),
            dice.set("lru", kernel.charAt(0) < '6' ? "classic" : "classic classic classic mglru"),
            "memory = " + size(dice.number("600 900 4000")),
            dice.maybe(30, "page-cluster", "0 5"),
            dice.maybe(50, "vma-ra-enabled", "false"),
            dice.maybe(40, "stats-flush-period", "1ms"),
            dice.maybe(40, "cpu.model", "server desktop")));
    lines.add(dice.set("devices.d.model", "nvme nvme nvme-pcie4 sata-ssd zram"));
    lines.add("swap.a { device = d, size = 64MiB }");
    lines.add("groups.g.memory-max = " + size(dice.between(130, 400)));
    lines.add("init = " + dice.word("serial parallel none none"));
    lines.add(dice.set("push-out", "true false"));
    for (int i = dice.between(1, 3); i >= 0; i--) {
      lines.add(
          block(
              "processes.p" + i,
              i == 0 || dice.percent(80) ? "group = g" : "",
              dice.maybe(30, "copies", "2 3"),
              "vmas.v.pages = " + dice.between(100, 600),
              task(dice, "t"),
              dice.percent(30) ? task(dice, "u") : ""));
    }
    return String.join("\n", lines) + "\n";
  }

  private static String task(Dice dice, String name) {
    return block(
        "tasks." + name,
        "vma = v",
        dice.set("pattern", "sequential sequential sequential random"),
        dice.set("write", "true false"),
        dice.set("repeat", "1 2 3"),
        dice.maybe(20, "think", "1us 20us"));
  }
}
