package io.faultline.actors.memory;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Which CPUs may have a page of which cgroup in their {@link CpuBatches batch}. With it, a scan of
 * one cgroup does not visit every CPU. An entry stays until a search finds that it is out of date.
 */
final class BatchesOfGroups {

  /** Looks into a batch. */
  interface Contents {
    boolean hasPageOf(int group, int cpu);
  }

  private final Contents contents;
  private final BitSet groups = new BitSet();
  private final List<BitSet> cpusOfGroup = new ArrayList<>();

  BatchesOfGroups(Contents contents) {
    this.contents = contents;
  }

  void add(int group, int cpu) {
    groups.set(group);
    cpusOf(group).set(cpu);
  }

  /** The first CPU of a set, from one on, that may have a page of a cgroup; -1 if there is none. */
  int nextCpu(int group, BitSet among, int from) {
    BitSet cpus = cpusOf(group);
    int cpu = cpus.nextSetBit(from);
    while (cpu >= 0 && !among.get(cpu)) {
      int next = among.nextSetBit(cpu);
      cpu = next < 0 ? -1 : cpus.nextSetBit(next);
    }
    return cpu;
  }

  /** The first cgroup in a range that has a page in a batch; {@code to} if there is none. */
  int firstGroup(int from, int to) {
    int group = groups.nextSetBit(from);
    while (group >= 0 && group < to && !hasPage(group)) {
      groups.clear(group);
      group = groups.nextSetBit(group + 1);
    }
    return group < 0 ? to : Math.min(group, to);
  }

  private boolean hasPage(int group) {
    BitSet cpus = cpusOf(group);
    for (int cpu = cpus.nextSetBit(0); cpu >= 0; cpu = cpus.nextSetBit(cpu + 1)) {
      if (contents.hasPageOf(group, cpu)) {
        return true;
      }
      cpus.clear(cpu);
    }
    return false;
  }

  private BitSet cpusOf(int group) {
    while (cpusOfGroup.size() <= group) {
      cpusOfGroup.add(new BitSet());
    }
    return cpusOfGroup.get(group);
  }
}
