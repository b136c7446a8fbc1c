package io.faultline.sweep;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Which points of a sweep have been given to whom, since this coordinator began. Not persisted: a
 * coordinator that comes after it gives out again whatever is not done.
 *
 * <p>Points are given one at a time, unless workers have to queue for them: the longer the queue,
 * the more each is given, but no more than it runs in a moment, and no more than its share of what
 * is left.
 *
 * <p>A point that may have ended a node is given only to a node that has no other. While such a
 * point waits, the nodes get nothing else, so that one of them becomes free.
 */
final class Dispatch {

  /** How long a worker has to be busy with what it is given, at most, if that is several points. */
  private static final double LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Workers in the queue for each point that is given at a time. */
  private static final int QUEUE_A_POINT = 4;

  /** What part of the mean length of a point its latest ones are. */
  private static final double NEWS = 0.1;

  private final RunOrder order;
  private final BitSet done;

  /** The points that are done, or have been given out once. */
  private final BitSet taken;

  private final Deque<Integer> again = new ArrayDeque<>();
  private final Map<Integer, Integer> attempts = new HashMap<>();
  private final Map<String, Given> given = new HashMap<>();

  /** The points that are run alone on a node. */
  private final Set<Integer> lone = new HashSet<>();

  /** Those of them that come before all other points, and those that come after. */
  private final Set<Integer> first = new LinkedHashSet<>();

  private final Set<Integer> last = new LinkedHashSet<>();

  /** How many workers of each node have points, if any has. */
  private final Map<String, Integer> busy = new HashMap<>();

  /** The nodes that have a lone point. */
  private final Set<String> reserved = new HashSet<>();

  /** How many points are not taken. All of them are at this position of the order or behind it. */
  private int untaken;

  private int next;
  private double meanNanos = Double.MAX_VALUE;

  /**
   * What a worker has.
   *
   * @param report number of the report that it is the answer to
   * @param attempt 1 for the first time that these points are run
   */
  record Given(int report, int attempt, List<Integer> points) {}

  /**
   * Gives out what is not done.
   *
   * @param done kept, and added to
   */
  Dispatch(RunOrder order, BitSet done) {
    this.order = order;
    this.done = done;
    this.taken = (BitSet) done.clone();
    this.untaken = order.size() - done.cardinality();
  }

  /**
   * Gives a worker something to do.
   *
   * @param report number of its report
   * @param queue how many workers asked for points at the same time
   * @param workers how many there are, at least 1
   * @return empty if there is nothing for its node
   */
  Optional<Given> give(String worker, int report, int queue, int workers) {
    String node = SweepWorker.nodeOf(worker);
    List<Integer> chosen = new ArrayList<>();
    if (first.isEmpty() && !reserved.contains(node)) {
      choose(chosen, queue, workers);
    }
    Set<Integer> waiting = first.isEmpty() ? last : first;
    if (chosen.isEmpty() && !waiting.isEmpty() && !busy.containsKey(node)) {
      chosen.add(waiting.iterator().next());
      waiting.remove(chosen.get(0));
      reserved.add(node);
    }
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    Given news = new Given(report, attempts(chosen.get(0)) + 1, List.copyOf(chosen));
    if (given.put(worker, news) == null) {
      busy.merge(node, 1, Integer::sum);
    }
    return Optional.of(news);
  }

  /** Whether some worker might be given a point. */
  boolean hasPoints() {
    return untaken > 0 || !again.isEmpty() || !first.isEmpty() || !last.isEmpty();
  }

  private void choose(List<Integer> chosen, int queue, int workers) {
    while (chosen.isEmpty() && !again.isEmpty()) {
      int repeated = again.remove();
      if (!done.get(repeated)) {
        chosen.add(repeated); // alone: what it costs, it costs no other
      }
    }
    if (chosen.isEmpty()) {
      double most =
          Math.min(
              Math.min(queue / QUEUE_A_POINT, untaken / (2 * workers)), LONGEST_NANOS / meanNanos);
      while (untaken > 0 && (chosen.isEmpty() || chosen.size() < most)) {
        int point = order.point(next++);
        if (take(point)) {
          chosen.add(point);
        }
      }
    }
  }

  private boolean take(int point) {
    if (taken.get(point)) {
      return false;
    }
    taken.set(point);
    untaken--;
    return true;
  }

  /** What a worker was given and has not answered for. */
  Optional<Given> given(String worker) {
    return Optional.ofNullable(given.get(worker));
  }

  /** How often a point has been begun to no end. */
  int attempts(int point) {
    return attempts.getOrDefault(point, 0);
  }

  /**
   * A worker has nothing to do any more, or is gone.
   *
   * @return what it was given, which is to be {@link #repeat repeated} if it is not done
   */
  List<Integer> takeBack(String worker) {
    Given taken = given.remove(worker);
    if (taken == null) {
      return List.of();
    }
    String node = SweepWorker.nodeOf(worker);
    busy.computeIfPresent(node, (same, count) -> count == 1 ? null : count - 1);
    reserved.remove(node);
    return taken.points();
  }

  /** A worker leaves some of its points to others. */
  void takeBack(String worker, Collection<Integer> left) {
    Given before = given.get(worker);
    if (before != null) {
      List<Integer> kept = new ArrayList<>(before.points());
      for (int point : left) {
        if (kept.remove((Integer) point)) {
          repeat(point, false);
        }
      }
      given.put(worker, new Given(before.report(), before.attempt(), List.copyOf(kept)));
    }
  }

  /**
   * Has a point run once more.
   *
   * @param begun whether it was begun, which counts as an attempt
   */
  void repeat(int point, boolean begun) {
    if (begun) {
      attempts.merge(point, 1, Integer::sum);
    }
    if (!done.get(point)) {
      (lone.contains(point) ? first : again).add(point);
    }
  }

  /**
   * Has a point run once more, after so many losses of its node.
   *
   * @param alone whether its node must have no other point
   */
  void lost(int point, int losses, boolean alone) {
    take(point);
    attempts.merge(point, losses, Math::max);
    again.remove(point);
    first.remove(point);
    last.remove(point);
    if (alone) {
      lone.add(point);
    }
    repeat(point, false);
  }

  /** A lone point waits until it is recalled, or no other is left. */
  void postpone(int point) {
    if (first.remove(point)) {
      last.add(point);
    }
  }

  void recall(IntPredicate which) {
    last.stream().filter(which::test).forEach(first::add);
    last.removeIf(first::contains);
  }

  /** A point is done. */
  void done(int point) {
    take(point);
    done.set(point);
    attempts.remove(point);
    lone.remove(point);
    first.remove(point);
    last.remove(point);
  }

  /** Learns how long points take. */
  void took(long wallNanos) {
    meanNanos =
        meanNanos == Double.MAX_VALUE ? wallNanos : meanNanos + NEWS * (wallNanos - meanNanos);
  }

  /** How many points are being run. */
  int running() {
    return given.size();
  }
}
