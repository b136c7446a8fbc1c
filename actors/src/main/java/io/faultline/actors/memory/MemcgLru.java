package io.faultline.actors.memory;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * The memcg LRU: which cgroups MGLRU visits when the whole machine is short of memory.
 *
 * <p>Reclaim visits only the old generation of cgroups. A cgroup that had to be aged joins the
 * young generation, and is left alone until all others have followed it. A cgroup that streams
 * through a file always has cold pages, so it stays old and shields the rest.
 *
 * <p>The kernel starts each pass at a random cgroup. Here the starting point rotates.
 *
 * <p>Source: {@code shrink_many}, {@code shrink_one} and {@code lru_gen_rotate_memcg} in
 * mm/vmscan.c, 6.12.122 and 7.3.8 [V].
 */
final class MemcgLru {

  private final List<Group> groups;
  private final BitSet young = new BitSet();
  private final BitSet atTail = new BitSet();
  private int passes;

  MemcgLru(List<Group> groups) {
    this.groups = groups;
  }

  /** Returns the cgroups of the next pass, at least one. */
  List<Group> old() {
    List<Group> old = new ArrayList<>();
    for (Group group : groups) {
      if (!young.get(group.index())) {
        old.add(group);
      }
    }
    Collections.rotate(old, -Math.floorMod(passes++, old.size()));
    return old;
  }

  /** Whether a cgroup has had its one retry in this generation. */
  boolean atTail(Group group) {
    return atTail.get(group.index());
  }

  /** A cgroup had nothing to give. It gets one retry before it becomes young. */
  void skip(Group group) {
    if (atTail(group)) {
      makeYoung(group);
    } else {
      atTail.set(group.index());
    }
  }

  /** {@code MEMCG_LRU_YOUNG}. When no old cgroup is left, the young ones become old. */
  void makeYoung(Group group) {
    atTail.clear(group.index());
    young.set(group.index());
    if (young.nextClearBit(0) == groups.size()) {
      young.clear();
    }
  }
}
