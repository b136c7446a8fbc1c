package io.faultline.validation.validate;

import io.faultline.config.Experiment;
import io.faultline.config.KernelVersion;
import io.faultline.study.grade.Grade;
import io.faultline.study.measure.Difference;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.ChangeText;
import io.faultline.study.output.Document;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import io.faultline.study.stats.Effect;
import io.faultline.study.table.ComparedTables;
import io.faultline.validation.record.ProgramRun;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import io.faultline.validation.validate.Confirmation.Change;
import io.faultline.validation.validate.Confirmation.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A {@link Confirmation} as text, which ends with the outcomes.
 *
 * @param metric as the screen of {@code compare} names it
 * @param scores empty without real programs
 */
record ConfirmationText(
    TimedRecording recording, String metric, List<Change> changes, List<Scores> scores) {

  Document document() {
    List<Block> blocks = new ArrayList<>();
    List<String> notes = new ArrayList<>(List.of(ChangeTables.method()));
    if (recording.runs().stream().anyMatch(run -> run.caveats().contains(TimedRun.ON_HOST))) {
      notes.add(TimedTables.ON_HOST);
    }
    if (recording.runs().get(0).caveats().contains(TimedRun.ON_HOST)) {
      notes.add("Linux lacks the baseline's readahead too, so the host also chose those windows.");
    }
    notes.addAll(programs());
    blocks.add(new Sentences(notes));
    String base = recording.runs().get(0).setting();
    for (Change change : changes) {
      TextTable table =
          new TextTable().left(Failures.oneLine(metric)).right("seeds").right("before");
      table.right("after").right("change").right("95 % CI").left("");
      row(table, "predicted", change.predicted());
      if (change.guestDiffers()) {
        row(table, "predicted for the guest", change.ofGuest());
      }
      row(table, "recorded", change.recorded());
      blocks.add(
          Section.of(
              Failures.oneLine(
                  base.isEmpty()
                      ? "With " + change.setting()
                      : "From %s to %s"
                          .formatted(
                              base, change.setting().isEmpty() ? "no setting" : change.setting())),
              table,
              new Sentences(outcome(change))));
    }
    return new Document(blocks);
  }

  /** Where a program differs from its trace before anything swaps. */
  private List<String> programs() {
    TimedRun first = recording.runs().get(0);
    List<String> lines = new ArrayList<>();
    for (ProgramRun program : first.programs()) {
      if (program instanceof ProgramRun.Command command) {
        Experiment experiment = recording.experiment(first);
        lines.add(
            String.format(
                Locale.ROOT,
                "Without a limit, %s has %.2f times its trace's CPU time in the guest, and a peak of %s instead of %s.",
                command.process(),
                command.slowdown(experiment),
                Figures.size(command.alonePeakBytes() / 1024.0),
                Figures.size(4.0 * command.trace(experiment).peakPages())));
      }
    }
    return lines;
  }

  private static String inWords(Scores score) {
    return "The score of all tasks is %s as predicted, %s as predicted for the guest, and %s as recorded."
        .formatted(ratio(score.predicted()), ratio(score.ofGuest()), ratio(score.recorded()));
  }

  private static String ratio(double score) {
    return Double.isNaN(score) ? "unknown" : String.format(Locale.ROOT, "%.2f", score);
  }

  private static void row(TextTable table, String source, Difference difference) {
    Effect effect = difference.effect();
    table.row(
        source,
        difference.other().seeds().size(),
        mean(difference.base(), difference.metric()),
        mean(difference.other(), difference.metric()),
        size(effect),
        interval(effect),
        difference.shown());
  }

  private static String interval(Effect effect) {
    return switch (effect.basis()) {
      case TESTED -> ComparedTables.interval(effect);
      case DETERMINISTIC -> "deterministic";
      case TOO_FEW_SEEDS -> "-";
    };
  }

  private static String size(Effect effect) {
    return Double.isInfinite(effect.change())
        ? "from 0"
        : ChangeText.signed(Double.isNaN(effect.change()) ? null : effect.change());
  }

  private static String mean(Side side, String metric) {
    if (side.runs().stream().anyMatch(run -> run.killed() && run.value(metric) == null)) {
      return Figures.count(side.kills(), "kill");
    }
    double mean = side.sample(metric).average();
    return Double.isNaN(mean) ? "-" : Metrics.printed(mean, Metrics.unit(metric));
  }

  private List<String> outcome(Change change) {
    String linux = "Linux " + KernelVersion.named(change.kernel()).kernel();
    List<String> lines = new ArrayList<>();
    scores.stream()
        .filter(score -> score.setting().equals(change.setting()))
        .forEach(score -> lines.add(inWords(score)));
    lines.add(
        "%s: compare predicts %s, and %s recorded %s."
            .formatted(
                verdict(change), inWords(change.predicted()), linux, inWords(change.recorded())));
    if (change.guestDiffers()) {
      lines.add(
          "The guest's kernel or CPU is not the one that compare emulates. For the guest, the prediction is %s (%s), and validate checks that one."
              .formatted(inWords(change.ofGuest()), change.outcome(change.ofGuest())));
    }
    return lines;
  }

  private static String verdict(Change change) {
    Difference predicted = change.predicted();
    Grade grade = predicted.grade();
    if (grade == null) {
      return "No verdict";
    }
    String claim;
    if (predicted.obstacle() != null) {
      claim = "change in kills";
    } else if (grade.claim() == Grade.Claim.UNCHANGED) {
      claim = "absence of a large change";
    } else {
      claim = predicted.effect().change() > 0 ? "increase" : "decrease";
    }
    String seeds = Figures.count(change.recorded().other().runs().size(), "seed");
    return change.needsMoreSeeds()
        ? "Too few seeds to be sure. With %s, the %s seems %s"
            .formatted(seeds, claim, change.outcome(predicted))
        : "The %s is %s".formatted(claim, change.outcome(predicted));
  }

  private static String inWords(Difference difference) {
    Difference.Obstacle obstacle = difference.obstacle();
    if (obstacle == null) {
      return Double.isFinite(difference.effect().change())
          ? size(difference.effect())
          : "a rise from 0";
    }
    long before = difference.base().kills();
    long after = difference.other().kills();
    return before + after == 0
        ? "no value (" + Failures.oneLine(obstacle.note()) + ")"
        : "a kill in %s of %s instead of %s"
            .formatted(after, Figures.count(difference.other().runs().size(), "run"), before);
  }
}
