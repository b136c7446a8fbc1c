package io.faultline.invariants;

import io.faultline.actors.memory.lru.EvictionPolicy;
import io.faultline.protocol.Parameters;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Several eviction policies in one class. It also checks that Faultline keeps the contract. */
public final class RandomEviction implements EvictionPolicy {

  /** Where a page is queued. */
  public enum Order {
    /** It is offered last. */
    OLDEST_FIRST,
    /** It is offered first. */
    NEWEST_FIRST,
    /** It is offered last if it has refaulted soon or was put back, and first otherwise. */
    REFAULTS_LAST
  }

  private static final class Page {
    long place;
    int credit;
    boolean queued;
  }

  private final Order order;
  private final int chances;
  private final Map<Integer, Page> pages = new TreeMap<>();
  private final TreeMap<Long, Integer> queue = new TreeMap<>();
  private long steps;

  public RandomEviction(Parameters p) {
    order = p.choice("order", Order.OLDEST_FIRST);
    chances = p.integer("chances", 1, 0, 16);
  }

  private Page page(int frame, boolean queued) {
    Page page = Objects.requireNonNull(pages.get(frame), "an unknown frame");
    if (page.queued != queued) {
      throw new IllegalStateException(queued ? "a candidate" : "a queued page");
    }
    return page;
  }

  private void enqueue(int frame, boolean last) {
    Page page = page(frame, false);
    page.queued = true;
    steps++;
    page.place = last ? steps : -steps;
    queue.put(page.place, frame);
  }

  @Override
  public void added(int frame, int refaultDistance) {
    if (pages.put(frame, new Page()) != null || refaultDistance < 0) {
      throw new IllegalStateException("a known frame, or a negative distance");
    }
    boolean soon = refaultDistance < pages.size();
    enqueue(frame, order == Order.OLDEST_FIRST || (order == Order.REFAULTS_LAST && soon));
  }

  @Override
  public int nextCandidate() {
    int frame = queue.pollFirstEntry().getValue();
    page(frame, true).queued = false;
    return frame;
  }

  @Override
  public boolean evicts(int frame, boolean referenced) {
    Page page = page(frame, false);
    int left = referenced ? chances : page.credit;
    page.credit = Math.max(0, left - 1);
    return left == 0;
  }

  @Override
  public void accessed(int frame) {
    page(frame, true).credit = chances;
  }

  @Override
  public void putBack(int frame) {
    enqueue(frame, order != Order.NEWEST_FIRST);
  }

  @Override
  public void removed(int frame) {
    queue.remove(Objects.requireNonNull(pages.remove(frame), "an unknown frame").place);
  }
}
