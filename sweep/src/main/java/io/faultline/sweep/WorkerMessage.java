package io.faultline.sweep;

import java.util.List;

/** What can be said to a worker, which runs one point at a time. */
public sealed interface WorkerMessage {

  /**
   * What the worker has reported is in the journal, or need not be; here is more to do.
   *
   * @param number of the report that this answers
   * @param plan of the sweep; its text is empty if the worker has said that it knows it
   * @param attempt 1 for the first time that the points are run
   * @param points in the order in which to run them; none if there is nothing to do for now
   * @param maker the coordinator's program; a worker that has another declines
   */
  record Work(int number, SweepPlan plan, int attempt, List<Integer> points, Maker maker)
      implements WorkerMessage, RemoteMessage {

    /** Copies the list. */
    public Work {
      points = List.copyOf(points);
    }
  }

  /** The points that were begun have ended. */
  record Ran(List<PointResult> results) implements WorkerMessage {

    /** Copies the list. */
    public Ran {
      results = List.copyOf(results);
    }
  }

  /** The points were not begun, because this node lacks something that the sweep needs. */
  record Unfit(String reason) implements WorkerMessage {}

  /** The node may have got what it lacked when the worker made the report with this number. */
  record Reconsider(int number) implements WorkerMessage {}

  /**
   * What the coordinator has said in a {@link RollCall}.
   *
   * @param known whether it knows all workers of this node
   * @param waiting whether it knows that this one has nothing to do
   */
  record Standing(boolean known, boolean waiting) implements WorkerMessage {}

  /** Results have had no answer for a while, or a batch is taking long. */
  record AskAgain() implements WorkerMessage {}
}
