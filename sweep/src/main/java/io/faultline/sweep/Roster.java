package io.faultline.sweep;

import io.faultline.sweep.SweepMessage.Report;
import io.faultline.sweep.SweepStatus.Departure;
import io.faultline.sweep.SweepStatus.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workers that a coordinator has heard from, and their nodes. Not persisted. What concerns one
 * worker takes a time that does not depend on how many there are.
 */
final class Roster {

  private final Set<String> workers = new HashSet<>();

  /** Such a worker may still be heard, and hear nothing itself. It is no sign of its node. */
  private final Set<String> lost = new HashSet<>();

  /** The last reports of those that wait for work, the one that has waited longest first. */
  private final Map<String, Report> idle = new LinkedHashMap<>();

  /** The last reports of those that cannot run the current sweep. */
  private final Map<String, Report> unfit = new LinkedHashMap<>();

  private final Map<String, Node> nodes = new TreeMap<>();
  private final Set<String> leaving = new HashSet<>();
  private final Set<String> unreachable = new HashSet<>();
  private final Set<String> removed = new HashSet<>();
  private boolean changed;

  private static final class Node {
    /** By the time of their start. A restarted node has two until the old workers are all lost. */
    private final Map<String, Life> lives = new HashMap<>();

    /** Its idle and its unfit workers. */
    private final Set<String> waiting = new HashSet<>();

    private int workers;
    private int done;
    private String unfit = "";
    private @Nullable Departure departure;

    State state(boolean reachable) {
      if (workers == 0) {
        return departure != null && departure.orderly() ? State.LEFT : State.LOST;
      } else if (!reachable) {
        return State.UNREACHABLE;
      }
      return !unfit.isEmpty() ? State.UNFIT : waiting.size() < workers ? State.WORKING : State.IDLE;
    }
  }

  /** The workers that a node started together. */
  private static final class Life {
    private int workers;
    private int reassigned;
    private int failed;
  }

  private Optional<Node> nodeOf(String worker) {
    return lost.contains(worker)
        ? Optional.empty()
        : Optional.ofNullable(nodes.get(SweepWorker.nodeOf(worker)));
  }

  /** Notes a worker, and returns whether it is new. */
  boolean add(String worker) {
    boolean added = workers.add(worker);
    if (added && !lost.contains(worker)) {
      Node node = nodes.computeIfAbsent(SweepWorker.nodeOf(worker), address -> new Node());
      node.lives.computeIfAbsent(SweepWorker.startOf(worker), start -> new Life()).workers++;
      changed |= node.workers++ == 0;
      removed.remove(SweepWorker.nodeOf(worker));
    }
    return added;
  }

  /** A worker has nothing to do. */
  void park(Report report, boolean declines) {
    String worker = report.worker();
    boolean changedItsMind = (declines ? idle : unfit).remove(worker) != null && !declines;
    (declines ? unfit : idle).put(worker, report);
    nodeOf(worker)
        .ifPresent(
            node -> {
              node.waiting.add(worker);
              if (declines && !node.unfit.equals(report.unfit())) {
                node.unfit = report.unfit();
                changed = true;
              } else if (changedItsMind && node.waiting.stream().noneMatch(unfit::containsKey)) {
                node.unfit = "";
                changed = true;
              }
            });
  }

  /** A worker has something to do. */
  void employ(String worker) {
    idle.remove(worker);
    unfit.remove(worker);
    nodeOf(worker).ifPresent(node -> node.waiting.remove(worker));
  }

  /**
   * The reports of the idle workers, the one that has waited longest first. It leaves out the nodes
   * that are about to be lost, because each would cost a run an attempt.
   */
  Stream<Report> available() {
    return idle.values().stream()
        .filter(
            report -> {
              String node = SweepWorker.nodeOf(report.worker());
              return !unreachable.contains(node) && !removed.contains(node);
            });
  }

  /** Whether the node of a worker has said that it leaves. */
  boolean isLeaving(String worker) {
    return leaving.contains(SweepWorker.nodeOf(worker));
  }

  boolean isIdle(String worker) {
    return idle.containsKey(worker);
  }

  /** A run of this worker is recorded. */
  void credit(String worker) {
    nodeOf(worker).ifPresent(node -> node.done++);
  }

  boolean wasLost(String worker) {
    return lost.contains(worker);
  }

  /** A worker is gone, and so many of its runs are left to others or have failed. */
  void remove(String worker, int reassigned, int failed) {
    employ(worker);
    if (workers.remove(worker)) {
      nodeOf(worker).ifPresent(node -> depart(node, worker, reassigned, failed));
    }
    lost.add(worker);
  }

  private void depart(Node node, String worker, int reassigned, int failed) {
    String start = SweepWorker.startOf(worker);
    Life life = node.lives.computeIfAbsent(start, unknown -> new Life());
    life.reassigned += reassigned;
    life.failed += failed;
    node.workers--;
    if (--life.workers == 0) {
      node.lives.remove(start);
      int number = node.departure == null ? 1 : node.departure.number() + 1;
      boolean orderly = leaving.remove(SweepWorker.nodeOf(worker));
      node.departure = new Departure(number, orderly, life.reassigned, life.failed);
      node.unfit = "";
      changed = true;
    }
  }

  /** Notes what the cluster knows of a node. */
  void hear(SweepMessage.NodeNews news) {
    String address = news.address();
    switch (news.kind()) {
      case UP -> {
        leaving.remove(address);
        unreachable.remove(address);
        removed.remove(address);
      }
      case LEAVING -> leaving.add(address);
      case UNREACHABLE -> unreachable.add(address);
      case REACHABLE -> unreachable.remove(address);
      case REMOVED -> {
        unreachable.remove(address);
        if (nodes.containsKey(address)) {
          removed.add(address);
        }
      }
      case OTHER -> {}
    }
  }

  /** Begins the counts of another sweep, which a worker that declined the last one may run. */
  void begin(SweepPlan plan) {
    nodes.values().removeIf(node -> node.workers == 0);
    for (Node node : nodes.values()) {
      node.done = 0;
      node.unfit = "";
    }
    List<Report> waiting = new ArrayList<>(unfit.values());
    waiting.addAll(idle.values());
    waiting.forEach(report -> park(report, report.declines(plan)));
  }

  /** How many workers can run the current sweep. */
  int fit() {
    return workers.size() - unfit.size();
  }

  /** How many are neither idle nor unfit. */
  int busy() {
    return fit() - idle.size();
  }

  /** Whether a node has come, gone or declined since the last call. */
  boolean takeChange() {
    boolean was = changed;
    changed = false;
    return was;
  }

  /** What a node is told of its workers. */
  RollCall.Answer answer(String address) {
    Node node = nodes.getOrDefault(address, new Node());
    return new RollCall.Answer(node.workers, List.copyOf(node.waiting));
  }

  List<SweepStatus.Node> nodes() {
    List<SweepStatus.Node> all = new ArrayList<>();
    nodes.forEach(
        (address, node) ->
            all.add(
                new SweepStatus.Node(
                    address,
                    node.state(!unreachable.contains(address)),
                    node.workers,
                    node.workers - node.waiting.size(),
                    node.done,
                    node.departure)));
    return List.copyOf(all);
  }

  List<SweepStatus.Unfit> unfitNodes() {
    return nodes.entrySet().stream()
        .filter(node -> !node.getValue().unfit.isEmpty())
        .map(node -> new SweepStatus.Unfit(node.getKey(), node.getValue().unfit))
        .toList();
  }
}
