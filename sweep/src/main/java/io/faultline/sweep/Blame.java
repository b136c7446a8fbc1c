package io.faultline.sweep;

import io.faultline.sweep.SweepEvent.RunsLost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what becomes of the runs of a lost node, any of which may have ended it.
 *
 * <p>A run fails when it has been lost three times. It has its node to itself before that, so no
 * run fails for what another did. If it has user classes, it is alone from its second attempt, and
 * its third waits until another run with those classes has ended. Should that one be lost too, the
 * classes are barred and all their remaining runs fail, or else each would cost three more nodes.
 */
final class Blame {

  private static final Logger LOG = LoggerFactory.getLogger(Blame.class);

  /** The losses after which a run has one attempt left. */
  private static final int ALL_BUT_ONE = PointRunner.MOST_ATTEMPTS - 1;

  /** Barred runs that are recorded in one write. */
  private static final int MOST_TOGETHER = 1000;

  private final SweepPlan plan;
  private final IntFunction<List<String>> classes;
  private final Maker maker;
  private final Losses losses;
  private final Dispatch dispatch;
  private final Set<List<String>> barred;

  /** No barred point before this one is left. */
  private int next;

  /**
   * Queues the runs that were lost earlier.
   *
   * @param runner its maker is recorded with a run that is given up
   * @param losses only the journal's events change them
   */
  Blame(SweepPlan plan, PointRunner runner, Losses losses, Dispatch dispatch) {
    this.plan = plan;
    this.classes = runner.classes(plan);
    this.maker = runner.maker();
    this.losses = losses;
    this.dispatch = dispatch;
    this.barred = new HashSet<>(losses.barred());
    losses.points().forEach(point -> queue(point, losses.of(point)));
  }

  /**
   * Counts a loss of points that are not done.
   *
   * @return how many of them have failed
   */
  int lose(List<Integer> points, String worker, Entries entries) {
    List<List<String>> found = new ArrayList<>();
    for (int point : points) {
      List<String> own = classes.apply(point);
      if (!own.isEmpty() && hasEndedNodes(own, points) && barred.add(own)) {
        LOG.warn("giving up on the remaining runs of sweep {}: {}", plan.name(), barring(own));
        found.add(own);
        next = 0;
      }
    }
    entries.note(new RunsLost(points, found));
    int failed = 0;
    for (int point : points) {
      int count = losses.of(point) + 1;
      if (count > ALL_BUT_ONE) {
        String error = "it was begun " + count + " times and each time its node was lost";
        LOG.warn("giving up on run {} of sweep {}: {}", point, plan.name(), error);
        fail(point, worker, count, error, entries);
        failed++;
      } else if (barred.contains(classes.apply(point))) {
        fail(point, worker, count, barring(classes.apply(point)), entries);
        failed++;
      } else {
        queue(point, count);
      }
    }
    return failed;
  }

  /** Whether a run with these classes, other than those points, was lost when it was alone. */
  private boolean hasEndedNodes(List<String> own, List<Integer> points) {
    return losses.points().stream()
        .filter(other -> losses.of(other) >= ALL_BUT_ONE && !points.contains(other))
        .anyMatch(other -> classes.apply(other).equals(own));
  }

  private void queue(int point, int count) {
    boolean hasClasses = !classes.apply(point).isEmpty();
    dispatch.lost(point, count, hasClasses || count >= ALL_BUT_ONE);
    if (hasClasses && count >= ALL_BUT_ONE) {
      dispatch.postpone(point);
    }
  }

  /** A run has ended and left its node alive. */
  void survived(int point) {
    dispatch.recall(other -> classes.apply(other).equals(classes.apply(point)));
  }

  /**
   * Records some of the barred runs as failed.
   *
   * @param node that of the coordinator
   * @return whether more may be left
   */
  boolean failBarred(String node, Entries entries) {
    for (int left = MOST_TOGETHER; !barred.isEmpty() && next < plan.points(); next++) {
      if (!entries.isDone(next) && barred.contains(classes.apply(next))) {
        if (left-- == 0) {
          return true;
        }
        fail(next, node, losses.of(next), barring(classes.apply(next)), entries);
      }
    }
    return false;
  }

  private static String barring(List<String> own) {
    return "nodes were lost three times in runs of class %s, which may call System.exit or crash the JVM; correct the class"
        .formatted(String.join(" and ", own.stream().distinct().toList()));
  }

  private void fail(int point, String worker, int attempt, String error, Entries entries) {
    entries.add(
        PointRow.failed(point, "", "", error),
        new PointRun(worker, attempt, System.currentTimeMillis(), 0, maker));
  }
}
