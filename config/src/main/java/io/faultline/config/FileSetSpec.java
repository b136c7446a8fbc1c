package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import java.util.Optional;

/**
 * File pages that the tasks of a group read beside their own memory. They compete with anonymous
 * pages for the group's memory, and swappiness weighs the two.
 *
 * @param pages size of the set, at least 1
 * @param accesses how often a page of the set, drawn at random, is read for each page that is
 *     charged to the group, 0 to 1000
 * @param readNanos what a read takes that finds its page not in memory, in nanoseconds; the task
 *     that faults waits for it
 */
public record FileSetSpec(int pages, double accesses, long readNanos) {

  /** The key {@code file} of a cgroup; empty if it has none. */
  static Optional<FileSetSpec> read(Section group, MachineSpec machine) {
    if (!group.has("file")) {
      return Optional.empty();
    }
    if (machine.lru() == Lru.EXACT) {
      throw group.error("file", "needs machine.lru = classic or mglru, not exact");
    }
    Section file = group.section("file").overTemplate("file");
    return Optional.of(
        new FileSetSpec(
            (int) file.pages("size", 1, MachineSpec.MOST_PAGES),
            file.real("accesses", 0, false, 1000),
            file.nanos("read", 0)));
  }

  void print(Node node) {
    node.pages("size", pages);
    node.real("accesses", accesses);
    node.nanos("read", readNanos);
  }
}
