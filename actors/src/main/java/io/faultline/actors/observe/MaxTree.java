package io.faultline.actors.observe;

import java.util.Arrays;

/** A value for each index, among which large ones are found in logarithmic time. */
public final class MaxTree {

  /** The value of an index that has none. */
  public static final long NONE = Long.MIN_VALUE;

  private final int leaves;

  /** Each node holds the larger of its two children. The root is node 1. */
  private final long[] nodes;

  /** A tree for so many indexes, none of which has a value yet. */
  public MaxTree(int size) {
    leaves = Integer.highestOneBit(Math.max(1, 2 * size - 1));
    nodes = new long[2 * leaves];
    Arrays.fill(nodes, NONE);
  }

  /** Sets the value of an index. */
  public void set(int index, long value) {
    nodes[leaves + index] = value;
    for (int node = (leaves + index) >> 1; node > 0; node >>= 1) {
      nodes[node] = Math.max(nodes[2 * node], nodes[2 * node + 1]);
    }
  }

  /** Returns the largest value. */
  public long max() {
    return nodes[1];
  }

  /**
   * Returns the first index in a range whose value is at least {@code least}, or {@code to} if
   * there is none.
   *
   * @param from an index of the tree
   */
  public int first(int from, int to, long least) {
    int node = leaves + from;
    while (nodes[node] < least) {
      node = (node + 1) >> Integer.numberOfTrailingZeros(node + 1);
      if (node == 1) {
        return to;
      }
    }
    while (node < leaves) {
      node = nodes[2 * node] >= least ? 2 * node : 2 * node + 1;
    }
    return Math.min(to, node - leaves);
  }
}
