package io.faultline.study.report;

import io.faultline.study.output.Figures;
import io.faultline.study.output.ShellWords;
import io.faultline.study.output.TextTable;
import io.faultline.study.report.SharingSummary.Effect;
import io.faultline.study.report.SharingSummary.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Says what sharing readahead state costs or saves. The times are those of the run's own seed. */
record SharingText(SharingSummary sharing, Summary run) {

  private static final int MOST_SENTENCES = 3;

  /** A smaller factor is given as a percentage. */
  private static final double AS_FACTOR = 1.5;

  /** The lines of the headline. A command is indented and has its own line. */
  List<String> lines() {
    List<Effect> effects = sharing.effects();
    List<String> lines = new ArrayList<>();
    Obstacle obstacle = sharing.obstacle();
    if (obstacle != null) {
      lines.add(
          "It is undecided what sharing readahead state costs or saves, because "
              + obstacle.reason
              + ".");
      lines.addAll(remedy(obstacle));
      return lines;
    }
    Effect first = effects.get(0);
    lines.add(sentence(first, true));
    lines.add(seeds(first));
    if (sharing.noise() != null) {
      sharing.noise().warning("This effect").ifPresent(lines::add);
    }
    effects.stream()
        .limit(MOST_SENTENCES)
        .skip(1)
        .forEach(each -> lines.add(sentence(each, false)));
    int more = effects.stream().skip(MOST_SENTENCES).mapToInt(each -> each.members().size()).sum();
    if (more > 0) {
      lines.add(
          "The full report has the effect on "
              + more
              + (more == 1 ? " more task." : " more tasks."));
    }
    if (sharing.userClass()) {
      lines.add(
          "The control run does not separate any state that the heuristic's class shares by itself.");
    }
    List<String> open =
        effects.stream()
            .limit(MOST_SENTENCES)
            .filter(each -> each.needsSeeds() && each.perAccess() == first.perAccess())
            .map(Effect::metric)
            .toList();
    if (!open.isEmpty()) {
      lines.addAll(comparison(open));
    }
    return lines;
  }

  private List<String> remedy(Obstacle obstacle) {
    return switch (obstacle) {
      case LARGE, HEAP, CONTROL_KILLED ->
          List.of(
              "This command gives each task a state of its own:",
              "  " + sharing.commands().run() + " --set " + ControlSummary.SET);
      case SEED_KILLED -> comparison(List.of("kills", "slowest"));
      case ALGORITHM, SCHEDULE, UNFINISHED -> List.of();
    };
  }

  private List<String> comparison(List<String> metrics) {
    List<String> options = new ArrayList<>();
    if (run.interleaving().startsWith("parallel")) {
      options.addAll(List.of("--set", "interleaving=fifo"));
    }
    options.addAll(List.of("--vary", ControlSummary.SET + "," + sharing.scope()));
    metrics.forEach(metric -> options.addAll(List.of("--metric", metric)));
    return List.of(
        "To decide, compare more seeds" + (run.scale() == null ? ":" : " at full size:"),
        "  " + sharing.commands().compare() + " " + ShellWords.line(options));
  }

  private static String sentence(Effect effect, boolean first) {
    String state = first ? " readahead state" : "";
    String who = who(effect);
    String claim =
        switch (effect.verdict()) {
          case SLOWER, FASTER ->
              "Sharing%s makes %s %s".formatted(state, who, change(effect.ratio(0)));
          case SAME -> "Sharing%s makes almost no difference to %s".formatted(state, who);
          case UNDECIDED ->
              "It is undecided whether sharing%s helps or hurts %s".formatted(state, who);
        };
    boolean several = effect.members().size() > 1;
    String shared =
        Figures.duration(effect.sharedNanos().get(0))
            + (effect.perAccess() ? " per access" : several ? " on average" : "");
    String own = Figures.duration(effect.ownNanos().get(0));
    if (effect.unequalRuns()) {
      return "The effect%s on %s is undecided: %s, against %s, but a longer run finds more pages in memory."
          .formatted(first ? " of sharing readahead state" : "", who, shared, own);
    }
    return "%s: %s, against %s%s."
        .formatted(
            claim,
            shared,
            own,
            !first ? "" : several ? " with states of their own" : " with a state of its own");
  }

  static String who(Effect effect) {
    return effect.members().size() == 1
        ? effect.name()
        : "the " + effect.members().size() + " tasks " + effect.name();
  }

  private String seeds(Effect effect) {
    if (sharing.seeds() == 1) {
      return "This is the result of one seed.";
    }
    double[] ratios =
        IntStream.range(0, sharing.seeds()).mapToDouble(effect::ratio).sorted().toArray();
    String low = change(ratios[0]);
    String high = change(ratios[ratios.length - 1]);
    if (low.equals(high)) {
      return "All " + sharing.seeds() + " seeds that were tried give the same ratio.";
    }
    boolean gain = ratios[ratios.length - 1] < 1;
    return "That is one seed. Over %s seeds, the mean is %s, and the range is %s to %s."
        .formatted(
            sharing.seeds(), change(effect.meanRatio()), gain ? high : low, gain ? low : high);
  }

  /** A gain and a loss by the same factor get the same number. */
  static String change(double ratio) {
    double factor = SharingVerdict.factor(ratio);
    if (factor < 1.0005) {
      return "no change";
    }
    String size =
        factor >= AS_FACTOR
            ? Figures.decimal(factor, factor < 10 ? 1 : 0) + " times"
            : Figures.decimal(100 * (factor - 1), factor < SharingVerdict.LARGE ? 1 : 0) + " %";
    return size + (ratio > 1 ? " slower" : " faster");
  }

  /** Every effect; empty if the headline has them all. */
  TextTable table() {
    TextTable table =
        new TextTable()
            .left("task")
            .left("time")
            .right("shared state")
            .right("own state")
            .left("verdict");
    if (sharing.effects().size() > MOST_SENTENCES || sharing.obstacle() != null) {
      for (Effect each : sharing.effects()) {
        table.row(
            who(each),
            each.perAccess() ? "per access" : "elapsed",
            Figures.duration(each.sharedNanos().get(0)),
            Figures.duration(each.ownNanos().get(0)),
            each.verdict().toString());
      }
    }
    return table;
  }
}
