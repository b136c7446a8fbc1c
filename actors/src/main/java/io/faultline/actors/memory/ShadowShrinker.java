package io.faultline.actors.memory;

import io.faultline.actors.zswap.ShrinkerDriver;
import io.faultline.protocol.MemoryMessage;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Frees the nodes of the page cache that hold only shadow entries. A page that has lost its shadow
 * entry does not count as a refault.
 *
 * <p>A cgroup may keep one such node for every eight of its pages. The shrinker is emulated only
 * for the bug that leaves MGLRU's pages out of that budget. The slab pages remain, and of those
 * only the shadow nodes themselves are counted here.
 *
 * <p>Source: mm/workingset.c, 7.3.8, and commit c7a37bac3ccc [V].
 */
final class ShadowShrinker {

  private static final int SLOTS_PER_NODE = 64;
  private static final int NODES_PER_SLAB_PAGE = 7;
  private static final int PAGES_PER_KEPT_NODE = 8;

  /** A {@link FileSet} has no file number, so it uses the complement of its cgroup's index. */
  private record Position(int file, int index) {}

  private static final class Node {
    final Position position;
    final int group;
    long usedSlots;
    int cachedPages;

    Node(Position position, int group) {
      this.position = position;
      this.group = group;
    }
  }

  /** The nodes of a cgroup that have no cached page, oldest first. */
  private record Queue(Set<Position> positions, ShrinkerDriver driver) {}

  private final Frames frames;
  private final boolean enabled;
  private final Map<Position, Node> nodes = new LinkedHashMap<>();
  private final Map<Integer, Node> nodeOfFrame = new LinkedHashMap<>();
  private final NavigableMap<Integer, Queue> queues = new TreeMap<>();

  ShadowShrinker(Frames frames, boolean enabled) {
    this.frames = frames;
    this.enabled = enabled;
  }

  /** Adds a file page, and returns its shadow entry unless the shrinker has freed that. */
  int add(int frame, int shadow) {
    if (!enabled) {
      return shadow;
    }
    int group = frames.group(frame);
    int file = frames.vma(frame) == Frames.NONE ? ~group : frames.vma(frame);
    int page = frames.page(frame);
    Node node =
        nodes.computeIfAbsent(new Position(file, page / SLOTS_PER_NODE), at -> new Node(at, group));
    nodeOfFrame.put(frame, node);
    if (node.cachedPages++ == 0) {
      queueOf(node).positions().remove(node.position);
    }
    long slot = 1L << (page % SLOTS_PER_NODE);
    boolean kept = (node.usedSlots & slot) != 0;
    node.usedSlots |= slot;
    return kept ? shadow : MemoryMessage.NEVER_EVICTED;
  }

  /** Replaces a file page by its shadow entry ({@code workingset_update_node}). */
  void evict(int frame) {
    Node node = enabled ? nodeOfFrame.remove(frame) : null;
    if (node != null && --node.cachedPages == 0) {
      queueOf(node).positions().add(node.position);
    }
  }

  private Queue queueOf(Node node) {
    return queues.computeIfAbsent(
        node.group, group -> new Queue(new LinkedHashSet<>(), ShrinkerDriver.withoutSeeks()));
  }

  /** Runs the shrinker of a cgroup after a scan of its pages. */
  void shrink(int group, int priority) {
    Queue queue = enabled ? queues.get(group) : null;
    if (queue == null) {
      return;
    }
    int count = queue.positions().size();
    ShrinkerDriver driver = queue.driver();
    driver.begin(count - count / NODES_PER_SLAB_PAGE / PAGES_PER_KEPT_NODE, priority);
    Iterator<Position> oldest = queue.positions().iterator();
    for (long batch = driver.nextScan(); batch > 0; batch = driver.nextScan()) {
      for (long i = 0; i < batch && oldest.hasNext(); i++) {
        nodes.remove(oldest.next());
        oldest.remove();
      }
      driver.scanned(batch);
    }
    driver.end();
  }

  /** The first cgroup in a range that may have nodes; {@code to} if there is none. */
  int firstGroupWaiting(int from, int to) {
    return enabled ? Math.min(to, Objects.requireNonNullElse(queues.ceilingKey(from), to)) : to;
  }
}
