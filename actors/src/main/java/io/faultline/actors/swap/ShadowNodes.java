package io.faultline.actors.swap;

import io.faultline.actors.work.Hold;
import io.faultline.actors.work.LockAccount;
import io.faultline.actors.work.Work;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.KernelRule.LockScope;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseInts;

/**
 * The lock of {@code shadow_nodes}. A node of the swap cache's tree is on that list while it has no
 * page, so its first page and its last one take the lock.
 *
 * <p>Source: {@code workingset_update_node} in mm/workingset.c, 6.12.122 [V].
 */
final class ShadowNodes {

  /** {@code XA_CHUNK_SHIFT}: a node has 64 slots. */
  private static final int NODE_SHIFT = 6;

  private final LockAccount account;
  private final SlotTable slots;
  private final LockScope scope;

  /** The cached folios, by area and node. */
  private final SparseInts[] folios = SparseInts.tables(SwapEntry.MAX_AREAS);

  /** The folios of one node that have passed through, but have not been deleted yet. */
  private int passed;

  private long passedNode = -1;

  ShadowNodes(LockAccount account, SlotTable slots, Kernel kernel) {
    this.account = account;
    this.slots = slots;
    this.scope = KernelRule.SHADOW_NODES_LOCK.in(kernel);
  }

  void added(long entry) {
    if (scope != LockScope.NONE && nodes(entry).add(node(entry), 1) == 1) {
      take(entry);
    }
  }

  /** Pages that were laid out or written back by zswap were not added. */
  void deleted(long entry) {
    passed = 0;
    if (scope != LockScope.NONE
        && nodes(entry).get(node(entry)) > 0
        && nodes(entry).add(node(entry), -1) == 0) {
      take(entry);
    }
  }

  /**
   * The kernel deletes a folio that is written at once before it adds the next. Here a whole batch
   * is added first, so the node does not seem to become empty.
   */
  void passedThrough(long entry) {
    passed = entry >> NODE_SHIFT == passedNode ? passed + 1 : 1;
    passedNode = entry >> NODE_SHIFT;
    if (scope != LockScope.NONE && nodes(entry).get(node(entry)) > passed) {
      take(entry);
      account.pass(Work.RECLAIM_PAGE, 25);
      take(entry);
    }
  }

  private void take(long entry) {
    account.take(Hold.SHADOW_LIST, scope == LockScope.CGROUP ? slots.group(entry) : 0);
  }

  private SparseInts nodes(long entry) {
    return folios[SwapEntry.area(entry)];
  }

  private static int node(long entry) {
    return SwapEntry.slot(entry) >> NODE_SHIFT;
  }
}
