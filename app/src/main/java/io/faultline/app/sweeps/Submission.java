package io.faultline.app.sweeps;

import io.faultline.config.ConfigError;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Figures;
import io.faultline.study.output.Version;
import io.faultline.sweep.Renumbering;
import io.faultline.sweep.RowsPage;
import io.faultline.sweep.StoredPlan;
import io.faultline.sweep.SubmitReply;
import io.faultline.sweep.SweepPlan;
import io.faultline.sweep.plan.SweepRequest;
import io.faultline.sweep.results.HeldSweep;
import io.faultline.sweep.results.ThisBuild;
import io.faultline.sweep.run.SweepConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A sweep that a coordinator has accepted: a new one, a resumed one, or one that has grown.
 *
 * @param difference why it does not keep all runs of a stored sweep; empty if it need not say
 */
record Submission(
    SweepRequest.Choice choice, SubmitReply.Accepted accepted, boolean grown, String difference) {

  /** Discards the stored sweep. */
  static Submission fresh(SweepConnection connection, SweepRequest request) {
    SweepRequest.Choice choice = request.started();
    connection.checkBuild();
    return new Submission(choice, connection.submit(choice.plan(), true, ""), false, "");
  }

  /**
   * Continues or extends the sweep that the directory holds. Only if it holds none, the name of the
   * request selects a stored sweep.
   *
   * @throws ConfigError if runs or results would be lost, or be of two builds
   */
  static Submission of(
      SweepConnection connection, SweepRequest request, Path out, boolean repeatOld) {
    return new Submitter(connection, request, HeldSweep.in(out), repeatOld).submit();
  }

  static String withoutFailed(String removed, int failed) {
    return removed + "; dropping " + Figures.count(failed, "failed run");
  }

  private record Submitter(
      SweepConnection connection,
      SweepRequest request,
      Optional<HeldSweep> held,
      boolean repeatOld) {

    Submission submit() {
      Optional<SweepPlan> stored =
          connection
              .stored(held.map(HeldSweep::id).orElse(request.name()))
              .filter(plan -> plan.name().equals(request.name()));
      Optional<SweepRequest.Choice> resumed;
      try {
        resumed = stored.flatMap(request::resumed);
      } catch (ConfigError e) {
        if (held.isPresent()) {
          throw held.get().refusal(String.valueOf(e.getMessage()).replace("\n", "; "));
        }
        // A cluster keeps the sweep of the earlier class or trace.
        return started(
            stored
                .filter(plan -> connection.isRemote())
                .flatMap(SweepRequest::editedInput)
                .orElseThrow(() -> e));
      }
      if (resumed.isPresent()) {
        return submitted(resumed.get(), "");
      }
      // A new directory must not change another user's sweep.
      return stored.isPresent() && (held.isPresent() || !connection.isRemote())
          ? changed(stored.get())
          : started("");
    }

    private Submission changed(SweepPlan stored) {
      SweepRequest.Change change = request.changed(stored);
      String difference = change.difference();
      if (change.numbers().isEmpty()) {
        return started(difference);
      }
      SweepPlan plan = change.choice().plan();
      if (difference.isEmpty() && hasGrownInto(plan)) {
        return submitted(change.choice(), "");
      }
      Renumbering numbers = change.numbers().get();
      RemovedRuns removed = new RemovedRuns(connection.pages(stored), numbers);
      if (!difference.isEmpty()) {
        removed.readMore();
      }
      SubmitReply reply;
      do { // A cluster goes on meanwhile, so more of the removed runs may have failed.
        reply = connection.grow(stored, plan, numbers, removed.failed, repeatOld);
      } while (reply instanceof SubmitReply.Refused && !difference.isEmpty() && removed.readMore());
      if (reply instanceof SubmitReply.Accepted accepted) {
        return new Submission(
            change.choice(),
            accepted,
            true,
            removed.failed == 0 ? "" : withoutFailed(difference, removed.failed));
      } else if (reply instanceof SubmitReply.OfOtherBuild other) {
        throw ThisBuild.mixing(connection.place(), other.runs());
      }
      return started(
          difference
              + (difference.isEmpty() ? "" : ", and ")
              + ((SubmitReply.Refused) reply).reason());
    }

    /** Another directory may have grown it, or a command that was killed before it could say so. */
    private boolean hasGrownInto(SweepPlan plan) {
      return (connection.isRemote() ? connection.stored(plan.id()) : connection.current())
          .filter(known -> known.id().equals(plan.id()))
          .isPresent();
    }

    /** Submits the sweep as it is today, which keeps no run of another. */
    private Submission started(String why) {
      SweepRequest.Choice choice = request.started();
      String difference = Failures.oneLine(why);
      if (held.isPresent() && !held.get().id().equals(choice.plan().id())) {
        throw held.get()
            .refusal(
                (difference.isEmpty() ? "" : difference + "; ")
                    + "choose another directory, or use --fresh to discard it");
      }
      return submitted(choice, difference);
    }

    private Submission submitted(SweepRequest.Choice choice, String difference) {
      SweepPlan plan = choice.plan();
      StoredPlan known = connection.find(plan.id());
      if (repeatOld || !known.is(plan)) {
        connection.checkBuild();
      }
      if (!repeatOld) {
        if (known.is(plan) && known.old() > 0) {
          throw ThisBuild.mixing(connection.place(), known.old());
        }
        // The journal may not be the one from which the results were written.
        List<String> builds = known.is(plan) ? known.builds() : List.of(Version.build());
        if (held.isPresent() && !builds.isEmpty() && !builds.containsAll(held.get().builds())) {
          throw ThisBuild.mixing(held.get().directory(), held.get().done());
        }
      }
      return new Submission(choice, connection.submit(plan, false, difference), false, difference);
    }
  }

  /** Counts the failed runs that a later form of a sweep lacks. */
  private static final class RemovedRuns {
    private final LongFunction<RowsPage> pages;
    private final Renumbering numbers;
    private long next;
    private int failed;

    RemovedRuns(LongFunction<RowsPage> pages, Renumbering numbers) {
      this.pages = pages;
      this.numbers = numbers;
    }

    /** Reads the runs since the last call, and returns whether it removes only more failed ones. */
    boolean readMore() {
      int before = failed;
      boolean good = false;
      RowsPage page;
      do {
        page = pages.apply(next);
        for (RowsPage.Entry entry : page.entries()) {
          if (!entry.dropped() && numbers.of(entry.row().point()) == Renumbering.GONE) {
            failed += entry.row().failed() ? 1 : 0;
            good |= !entry.row().failed();
          }
        }
        next = page.next();
      } while (!page.last());
      return failed > before && !good;
    }
  }
}
