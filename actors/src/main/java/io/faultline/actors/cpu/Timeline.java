package io.faultline.actors.cpu;

import io.faultline.actors.cpu.CfsRq.Entity;
import io.faultline.config.pattern.SplitMix64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that wait in a {@link CfsRq}, ordered by deadline and then by arrival ({@code
 * tasks_timeline}). As in the kernel, each node knows the least virtual runtime below it, so that a
 * pick takes logarithmic time. The tree is a treap.
 */
final class Timeline {

  /** The place of a task in a timeline. */
  static final class Node {
    private final Entity entity;
    private final int weight;
    private @Nullable Node left;
    private @Nullable Node right;
    private long minVruntime;

    Node(Entity entity) {
      this.entity = entity;
      this.weight = new SplitMix64(entity.task).nextBelow(Integer.MAX_VALUE);
    }

    private boolean isBefore(Node other) {
      return entity.deadline != other.entity.deadline
          ? entity.deadline < other.entity.deadline
          : entity.arrival < other.entity.arrival;
    }

    private Node with(@Nullable Node newLeft, @Nullable Node newRight) {
      left = newLeft;
      right = newRight;
      minVruntime = Math.min(entity.vruntime, Math.min(least(newLeft), least(newRight)));
      return this;
    }
  }

  private @Nullable Node root;

  /** Adds a task. Its deadline, arrival and virtual runtime must not change until it is removed. */
  void add(Entity entity) {
    root = insert(root, entity.node.with(null, null));
  }

  void remove(Entity entity) {
    root = without(Objects.requireNonNull(root), entity.node);
  }

  /** The first task whose virtual runtime is at most the given one; null if there is none. */
  @Nullable Entity firstUpTo(long vruntime) {
    Node node = root;
    while (node != null) {
      if (least(node.left) <= vruntime) {
        node = node.left;
      } else if (node.entity.vruntime <= vruntime) {
        return node.entity;
      } else {
        node = node.right;
      }
    }
    return null;
  }

  private static long least(@Nullable Node tree) {
    return tree == null ? Long.MAX_VALUE : tree.minVruntime;
  }

  private static Node insert(@Nullable Node tree, Node added) {
    if (tree == null) {
      return added;
    }
    if (added.isBefore(tree)) {
      Node left = insert(tree.left, added);
      return left.weight > tree.weight
          ? left.with(left.left, tree.with(left.right, tree.right))
          : tree.with(left, tree.right);
    }
    Node right = insert(tree.right, added);
    return right.weight > tree.weight
        ? right.with(tree.with(tree.left, right.left), right.right)
        : tree.with(tree.left, right);
  }

  private static @Nullable Node without(Node tree, Node removed) {
    if (tree.equals(removed)) {
      return merge(tree.left, tree.right);
    }
    return removed.isBefore(tree)
        ? tree.with(without(Objects.requireNonNull(tree.left), removed), tree.right)
        : tree.with(tree.left, without(Objects.requireNonNull(tree.right), removed));
  }

  private static @Nullable Node merge(@Nullable Node first, @Nullable Node second) {
    if (first == null || second == null) {
      return first == null ? second : first;
    }
    return first.weight > second.weight
        ? first.with(first.left, merge(first.right, second))
        : second.with(merge(first, second.left), second.right);
  }
}
