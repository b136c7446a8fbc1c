package io.faultline.app.sweeps;

import io.faultline.study.output.Failures;
import io.faultline.sweep.SubmitReply;
import io.faultline.sweep.SweepPlan;
import io.faultline.sweep.plan.SweepRequest;
import io.faultline.sweep.run.SweepConnection;
import java.util.Optional;

/**
 * A sweep that a coordinator has accepted: a new one, a resumed one, or one that has grown.
 *
 * @param difference why it keeps no run of a stored sweep of its name; empty if it need not say
 */
record Submission(
    SweepRequest.Choice choice, SubmitReply.Accepted accepted, boolean grown, String difference) {

  /** Discards the stored sweep. */
  static Submission fresh(SweepConnection connection, SweepRequest request) {
    return submitted(connection, request.started(), true, "");
  }

  /**
   * Keeps the stored runs if they are valid.
   *
   * @param mayGrow false for a new directory, which must not change another user's sweep
   */
  static Submission of(
      SweepConnection connection, SweepRequest request, boolean mayGrow, boolean repeatOld) {
    Optional<SweepPlan> stored = connection.stored(request.name());
    Optional<SweepRequest.Choice> resumed = stored.flatMap(request::resumed);
    if (resumed.isPresent() || stored.isEmpty() || !mayGrow) {
      return submitted(connection, resumed.orElseGet(request::started), false, "");
    }
    SweepRequest.Change change = request.changed(stored.get());
    String difference = change.difference();
    if (change.numbers().isPresent()) {
      SubmitReply reply =
          connection.grow(stored.get(), change.choice().plan(), change.numbers().get(), repeatOld);
      if (reply instanceof SubmitReply.Accepted accepted) {
        return new Submission(change.choice(), accepted, true, "");
      }
      difference += (difference.isEmpty() ? "" : ", and ") + ((SubmitReply.Refused) reply).reason();
    }
    // A cluster accepts it as a new sweep if the stored one is complete, because it keeps both.
    return submitted(connection, request.started(), false, Failures.oneLine(difference));
  }

  private static Submission submitted(
      SweepConnection connection, SweepRequest.Choice choice, boolean fresh, String difference) {
    return new Submission(
        choice, connection.submit(choice.plan(), fresh, difference), false, difference);
  }
}
