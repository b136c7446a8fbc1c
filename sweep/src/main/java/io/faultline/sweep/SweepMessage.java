package io.faultline.sweep;

import akka.Done;
import akka.actor.typed.ActorRef;
import java.util.List;

/** What can be said to the coordinator of sweeps. */
public sealed interface SweepMessage {

  /**
   * Runs a sweep, or goes on with it.
   *
   * @param fresh whether to discard what was recorded, of this sweep or of another under way
   * @param alone whether to refuse it where another sweep has been run
   */
  record Submit(SweepPlan plan, boolean fresh, boolean alone, ActorRef<SubmitReply> replyTo)
      implements SweepMessage, RemoteMessage {}

  /**
   * Continues the sweep with the ID {@code from} under another plan. It is refused if a good run
   * would be lost, or if new runs would join those of another build.
   *
   * @param failed how many of the runs without a new number have failed; they are discarded
   * @param repeatOld whether to discard the runs of other builds instead, as {@link RepeatOld} does
   */
  record Grow(
      String from,
      SweepPlan plan,
      Renumbering numbers,
      int failed,
      boolean repeatOld,
      ActorRef<SubmitReply> replyTo)
      implements SweepMessage, RemoteMessage {}

  /** Discards the rows of a sweep that another build than {@code kept} made, and repeats them. */
  record RepeatOld(String sweep, Build kept, ActorRef<SubmitReply> replyTo)
      implements SweepMessage, RemoteMessage {}

  /** Asks for the plan of a sweep; see {@link SweepState#find}. */
  record FindPlan(String idOrName, ActorRef<StoredPlan> replyTo)
      implements SweepMessage, RemoteMessage {}

  /** Asks how far it is; answered at once, also while the journal is being read. */
  record GetStatus(ActorRef<SweepStatus> replyTo) implements SweepMessage, RemoteMessage {}

  /**
   * Asks for rows.
   *
   * @param from where the page begins: 0 or {@link RowsPage#next}
   */
  record FetchRows(String sweep, long from, ActorRef<RowsPage> replyTo)
      implements SweepMessage, RemoteMessage {}

  /**
   * A worker has nothing to do. It repeats this until it knows that the coordinator has it.
   *
   * @param worker who asks
   * @param number of this report: one more than that of the worker's last that was answered
   * @param sweep that the results are of, and whose plan it knows; empty if it knows none
   * @param results of the points that it was given, in the order in which they were run; those that
   *     are missing it has not run
   * @param unfit why the worker cannot run that sweep; empty if it can
   * @param replyTo told {@link WorkerMessage.Work} once the results are in the journal
   */
  record Report(
      String worker,
      int number,
      String sweep,
      List<PointResult> results,
      String unfit,
      ActorRef<WorkerMessage> replyTo)
      implements SweepMessage, RemoteMessage {

    /** Copies the list. */
    public Report {
      results = List.copyOf(results);
    }

    /** This without its results. */
    Report written() {
      return new Report(worker, number, sweep, List.of(), unfit, replyTo);
    }

    boolean declines(SweepPlan plan) {
      return !unfit.isEmpty() && sweep.equals(plan.id());
    }
  }

  /**
   * A worker is busy. It says so only to give points back, or if the coordinator may not know it.
   *
   * @param left points that it was given behind that one, and leaves to others
   */
  record StillRunning(String worker, List<Integer> left, ActorRef<WorkerMessage> replyTo)
      implements SweepMessage, RemoteMessage {

    /** Copies the list. */
    public StillRunning {
      left = List.copyOf(left);
    }
  }

  /**
   * Reports of different workers, whose results are written together.
   *
   * @param replyTo told {@link Written}
   */
  record Reports(List<Report> reports, ActorRef<? super Written> replyTo) implements SweepMessage {

    /** Copies the list. */
    public Reports {
      reports = List.copyOf(reports);
    }
  }

  /** Results are in the journal, and more may follow. */
  record Written() implements SweepMessage {}

  /**
   * Time to watch a worker, if its node has joined.
   *
   * @param patience how many more seconds that may take
   */
  record Watch(String worker, ActorRef<WorkerMessage> reference, int patience)
      implements SweepMessage {}

  /** A worker is gone, or its node. */
  record WorkerLost(String worker) implements SweepMessage {}

  /** Asks what is known of the workers of a node. */
  record CallRoll(String node, ActorRef<RollCall.Message> replyTo)
      implements SweepMessage, RemoteMessage {}

  /** The cluster's view of a node has changed. */
  record NodeNews(String address, Kind kind) implements SweepMessage {

    /** What the node now is. */
    enum Kind {
      UP,
      LEAVING,
      UNREACHABLE,
      REACHABLE,
      REMOVED,
      OTHER
    }
  }

  /** The coordinator's process ends in good order, so its runs are not to blame. */
  record Stopping(ActorRef<Done> replyTo) implements SweepMessage {}

  /** Time to employ idle workers, to measure the rate, and to list the nodes again. */
  record Survey() implements SweepMessage {}

  /** The coordinator has got further. */
  record Progressed(SweepStatus status) implements SweepMessage {}
}
