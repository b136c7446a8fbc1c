package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.MemoryState;
import io.faultline.actors.memory.NodeLists;
import io.faultline.actors.observe.MaxTree;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/** Finds the next cgroup whose inactive or active lists are long enough to be scanned. */
final class ClassicCandidates {

  /** A length that no list has. */
  static final long NEVER = Long.MAX_VALUE;

  private final List<Group> groups;
  private final NodeLists node;
  private final BitSet changed;
  private final Predicate<Group> alwaysVisited;
  private final MaxTree always;
  private final MaxTree inactiveAnon;
  private final MaxTree activeAnon;
  private final MaxTree inactiveFile;
  private final MaxTree activeFile;

  /**
   * An index of all cgroups.
   *
   * @param alwaysVisited whether a scan of a cgroup has an effect, however short its lists are
   */
  ClassicCandidates(MemoryState state, Predicate<Group> alwaysVisited) {
    this.groups = state.groups();
    this.node = state.node();
    this.changed = node.watch(groups.size());
    this.alwaysVisited = alwaysVisited;
    always = new MaxTree(groups.size());
    inactiveAnon = new MaxTree(groups.size());
    activeAnon = new MaxTree(groups.size());
    inactiveFile = new MaxTree(groups.size());
    activeFile = new MaxTree(groups.size());
  }

  /** Something other than the lists of a cgroup has changed whether it is always visited. */
  void changed(int group) {
    changed.set(group);
  }

  /**
   * Returns the first cgroup in a range that is always visited or has a list of at least the given
   * length. Returns {@code to} if there is none.
   */
  int first(
      int from,
      int to,
      long leastInactiveAnon,
      long leastActiveAnon,
      long leastInactiveFile,
      long leastActiveFile) {
    catchUp();
    int first = always.first(from, to, 1);
    first = inactiveAnon.first(from, first, leastInactiveAnon);
    first = activeAnon.first(from, first, leastActiveAnon);
    first = inactiveFile.first(from, first, leastInactiveFile);
    return activeFile.first(from, first, leastActiveFile);
  }

  private void catchUp() {
    node.catchUp();
    for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
      Group group = groups.get(i);
      always.set(i, alwaysVisited.test(group) ? 1 : 0);
      inactiveAnon.set(i, group.inactivePages());
      activeAnon.set(i, group.activePages());
      inactiveFile.set(i, group.inactiveFilePages());
      activeFile.set(i, group.activeFilePages());
    }
    changed.clear();
  }
}
