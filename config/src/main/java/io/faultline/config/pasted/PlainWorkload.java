package io.faultline.config.pasted;

import static io.faultline.config.pasted.MemoryReport.MEMORY;
import static io.faultline.config.pasted.PastedFacts.inWords;

import io.faultline.config.Sizes;
import io.faultline.config.hocon.Quantity;
import io.faultline.config.pasted.PastedFacts.Fact;
import io.faultline.config.pasted.PastedUnits.Leaf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The workload that is assumed for pasted files. They show how much memory is used, but not how, so
 * its accesses are those of the scenario zram-or-zswap.
 */
record PlainWorkload(PastedFacts facts, PastedSettings settings, PastedSwap swap, long memory) {

  private static final String PROGRAMS = "programs";
  private static final String FIXED = "kernel-and-cache";
  private static final long LEAST_BYTES = 64 << 10;

  /** Adds the processes, and returns a sentence that describes them. */
  String add(List<Leaf> leaves) {
    Optional<Long> used = fact(MemoryReport.USED);
    Optional<Long> anonymous = fact(MemoryReport.RESIDENT);
    boolean known = used.isPresent() || anonymous.isPresent();
    long swapped = swap.usedBytes().orElse(known ? 0 : Math.min(memory / 10, swap.bytes() / 2));
    long zram = swap.zramBytes(swapped);
    long resident =
        anonymous.orElse(Math.max(0, used.orElse(swapped > 0 ? memory : memory / 4 * 3) - zram));
    // a machine that has swapped preferred its page cache to those pages
    long occupied = swapped > 0 ? memory - fact(MemoryReport.FREE).orElse(0L) : used.orElse(0L);
    long fixed = known ? Math.max(0, Math.min(occupied - resident - zram, memory / 5 * 4)) : 0;
    // the setup phase must not end in an OOM kill
    long room = Math.max(LEAST_BYTES, memory / 10 * 9 - fixed - zram + swap.bytes() / 5 * 4);
    long all = known || leaves.isEmpty() ? Math.min(resident + swapped, room) : room;
    double asked = leaves.stream().mapToDouble(Leaf::bytes).sum();
    List<String> parts = new ArrayList<>();
    for (Leaf leaf : leaves) {
      long bytes = (long) (leaf.bytes() * Math.min(1, all / Math.max(1, asked)));
      parts.add(process(leaf.name(), bytes));
      PastedUnits.join("processes." + leaf.name(), leaf, settings);
    }
    long rest = all - (long) asked;
    if (leaves.isEmpty() || (known && rest >= LEAST_BYTES)) {
      parts.add(
          process(
              settings.paths("processes").contains("processes." + PROGRAMS)
                  ? "other-" + PROGRAMS
                  : PROGRAMS,
              rest));
    }
    if (fixed >= LEAST_BYTES) {
      String process = "processes." + FIXED;
      settings.invent("groups." + FIXED + ".swap-max", 0);
      settings.invent(process + ".group", FIXED);
      settings.invent(process + ".oom-score-adj", -1000);
      settings.invent(process + ".vmas.fixed.pages", fixed / Quantity.PAGE_BYTES);
      settings.invent(process + ".vmas.fixed.populate", true);
      parts.add(FIXED + " holds " + inWords(fixed) + " that cannot be swapped");
    }
    settings.invent("push-out", false);
    return "the workload is assumed, not measured: "
        + String.join(", ", parts)
        + ". 80 % of the accesses go to 30 % of the pages. To use another workload, also name an"
        + " experiment, a scenario or a trace";
  }

  private Optional<Long> fact(String key) {
    return facts.latest(MEMORY, key).map(Fact::number);
  }

  private String process(String name, long bytes) {
    long pages = Math.max(LEAST_BYTES, bytes) / Quantity.PAGE_BYTES;
    String task = "processes." + name + ".tasks.use.";
    settings.invent("processes." + name + ".vmas.heap.pages", pages);
    settings.invent(task + "vma", "heap");
    settings.invent(task + "pattern", "hot-cold");
    settings.invent(task + "hot-share", 0.3);
    settings.invent(task + "hot-accesses", 0.8);
    settings.invent(task + "write", true);
    settings.invent(task + "passes", 3);
    settings.invent(task + "think", "80us");
    settings.invent(task + "burst", 16);
    return name + " uses " + Sizes.inWords(pages);
  }
}
