package io.faultline.app.advise;

import io.faultline.app.console.Figures;
import io.faultline.app.console.TextTable;
import io.faultline.app.laboratory.Statistics;
import io.faultline.config.Experiment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * What to set, as seeds show it that the search has not seen.
 *
 * @param set empty if the machine is best left as it is
 * @param effects empty also where somebody is killed, and times say nothing
 * @param settings for {@code --set}
 * @param lines for a shell of root
 */
record Verdict(
    String experiment,
    List<Change> set,
    List<Effect> effects,
    List<String> killedNow,
    List<String> killedThen,
    List<Cause> why,
    List<String> noDifference,
    List<String> notes,
    List<String> settings,
    List<String> lines,
    int runs,
    int seeds) {

  private static final int MOST_NAMED = 6;
  private static final int FEW_FAULTS = 100;

  record Change(String name, String now, String advised) {}

  /** The time of a process, and its change as a share with the 95 % interval. */
  record Effect(
      String name, double nowNanos, double advisedNanos, double change, double low, double high) {}

  record Cause(String name, double now, double advised) {}

  /** Searches, and tries what was found with fresh seeds, at least 2. */
  static Verdict of(Trials trials, List<Knob> knobs, int seeds) throws InterruptedException {
    Descent descent = new Descent(trials, knobs);
    Map<Knob, String> found = descent.best();
    List<List<Experience>> fresh = trials.run(List.of(Map.of(), found), Descent.SEEDS, seeds);
    List<Experience> now = fresh.get(0);
    boolean holds =
        killed(fresh.get(1)).size() < killed(now).size()
            || Statistics.paired(trials.costs(now), trials.costs(fresh.get(1))).interval().high()
                < 0;
    Map<Knob, String> best = holds ? found : Map.of();
    List<Experience> then = fresh.get(holds ? 1 : 0);
    Experiment advised = trials.experiment(best);
    boolean timed = holds && killed(now).isEmpty() && killed(then).isEmpty();
    boolean pressed = now.stream().anyMatch(run -> run.paged() || !run.killed().isEmpty());
    List<String> notes = notes(best, advised, now, then);
    if (!pressed) {
      notes.add(
          "Nothing is swapped: this work fits into the machine's memory. Make its processes larger,"
              + " or record a program of your own (docs/traces.md).");
    }
    Optional<Map<Knob, String>> rival = timed ? descent.rival(best) : Optional.empty();
    if (rival.isPresent()) {
      notes.add(0, beside(trials, rival.get(), then));
    }
    return new Verdict(
        trials.stated.name(),
        best.keySet().stream()
            .map(knob -> new Change(knob.word, knob.in(trials.stated), knob.in(advised)))
            .toList(),
        timed
            ? now.get(0).nanos().keySet().stream()
                .map(name -> effect(name, now, then))
                .sorted(Comparator.comparingDouble(Effect::change))
                .toList()
            : List.of(),
        killed(now),
        killed(then),
        timed ? causes(now, then) : List.of(),
        pressed ? descent.indifferent(best).stream().map(knob -> knob.word).toList() : List.of(),
        notes,
        trials.settings(best),
        best.keySet().stream()
            .flatMap(knob -> knob.lines(trials.stated, advised).stream())
            .distinct()
            .toList(),
        trials.runs(),
        seeds);
  }

  private static List<String> notes(
      Map<Knob, String> best, Experiment advised, List<Experience> now, List<Experience> runs) {
    List<String> notes = new ArrayList<>();
    long faults =
        Math.round(mean(now, run -> run.causes().getOrDefault(Experience.MAJOR_FAULTS, 0.0)));
    if (killed(now).isEmpty() && faults > 0 && faults < FEW_FAULTS) {
      notes.add("This rests on only " + faults + " major faults: a longer run may say otherwise.");
    }
    runs.stream()
        .filter(run -> !run.killed().isEmpty())
        .findFirst()
        .ifPresent(run -> notes.add("It is killed since " + run.why() + "."));
    if (!killed(runs).isEmpty()) {
      advised.groups().stream()
          .filter(group -> group.limits().swapMaxPages() == 0)
          .forEach(
              group ->
                  notes.add(
                      "No swap can help group " + group.name() + ": its memory.swap.max is 0."));
    }
    if (best.containsKey(Knob.COMPRESSION)
        && !Knob.onZram(advised).isEmpty()
        && advised.groups().stream()
            .anyMatch(group -> group.memoryMaxPages() < advised.machine().memoryPages())) {
      notes.add("What zram takes comes on top of a group's limit.");
    }
    return notes;
  }

  /** How the other kind of compressed swap does, with the same fresh seeds. */
  private static String beside(Trials trials, Map<Knob, String> rival, List<Experience> advised)
      throws InterruptedException {
    List<Experience> runs = trials.run(List.of(rival), Descent.SEEDS, advised.size()).get(0);
    String name = "In place of that, " + Knob.COMPRESSION.in(trials.experiment(rival));
    if (!killed(runs).isEmpty()) {
      return name + " has " + String.join(", ", killed(runs)) + " killed.";
    }
    Statistics.Difference change = Statistics.paired(trials.costs(advised), trials.costs(runs));
    return name
        + " at its best changes the time by "
        + share(
            Math.expm1(change.mean()),
            Math.expm1(change.interval().low()),
            Math.expm1(change.interval().high()));
  }

  private static List<String> killed(List<Experience> runs) {
    return runs.stream().flatMap(run -> run.killed().stream()).distinct().toList();
  }

  private static Effect effect(String name, List<Experience> now, List<Experience> then) {
    ToDoubleFunction<Experience> log = run -> Math.log1p(run.nanos().getOrDefault(name, 0.0));
    Statistics.Difference change =
        Statistics.paired(
            now.stream().mapToDouble(log).toArray(), then.stream().mapToDouble(log).toArray());
    return new Effect(
        name,
        Math.expm1(mean(now, log)),
        Math.expm1(mean(then, log)),
        Math.expm1(change.mean()),
        Math.expm1(change.interval().low()),
        Math.expm1(change.interval().high()));
  }

  private static double mean(List<Experience> runs, ToDoubleFunction<Experience> figure) {
    return runs.stream().mapToDouble(figure).average().orElse(0);
  }

  /** Those that move by a tenth. */
  private static List<Cause> causes(List<Experience> now, List<Experience> then) {
    List<Cause> causes = new ArrayList<>();
    for (String name : now.get(0).causes().keySet()) {
      ToDoubleFunction<Experience> figure = run -> run.causes().getOrDefault(name, 0.0);
      Cause cause = new Cause(name, mean(now, figure), mean(then, figure));
      if (Math.abs(cause.advised - cause.now) > 1 + cause.now / 10) {
        causes.add(cause);
      }
    }
    return causes;
  }

  /** All but the lines to type. */
  String text() {
    List<String> said = new ArrayList<>();
    said.add(
        set.isEmpty()
            ? (killedNow.isEmpty()
                ? "Leave it as it is: nothing that was tried is surely better by 2 %."
                : "None of these settings helps.")
            : set.stream()
                .map(change -> change.name + " to " + change.advised + " (now " + change.now + ")")
                .collect(Collectors.joining(", ", "Set ", ".")));
    if (!killedNow.isEmpty()) {
      said.add(
          "As it is, the OOM killer kills "
              + String.join(", ", killedNow)
              + (killedThen.isEmpty()
                  ? "; with this, nobody."
                  : "; no setting saves " + String.join(", ", killedThen) + "."));
    }
    for (int i = 0; i < effects.size(); i++) {
      if (i < MOST_NAMED / 2 || i >= effects.size() - MOST_NAMED / 2) {
        said.add(sentence(effects.get(i)));
      }
    }
    if (effects.size() > MOST_NAMED) {
      said.add("The others lie between these.");
    }
    if (!effects.isEmpty() && effects.stream().noneMatch(effect -> effect.low > 0)) {
      said.add("Nobody is surely slower for it.");
    }
    said.addAll(notes);
    if (!noDifference.isEmpty()) {
      said.add("No difference: " + String.join(", ", noDifference) + ".");
    }
    said.add(
        "From "
            + runs
            + " runs of the emulation; the figures are of "
            + seeds
            + " seeds that the search had not seen.");
    TextTable table = new TextTable().left("why").right("now").right("advised");
    why.forEach(cause -> table.row(cause.name, Math.round(cause.now), Math.round(cause.advised)));
    return String.join("\n", said) + "\n" + (why.isEmpty() ? "" : "\n" + table.render());
  }

  private static String sentence(Effect effect) {
    return "%s takes %s in place of %s: %s"
        .formatted(
            effect.name,
            Figures.duration(effect.advisedNanos),
            Figures.duration(effect.nowNanos),
            share(effect.change, effect.low, effect.high));
  }

  private static String share(double change, double low, double high) {
    return String.format(
        Locale.ROOT,
        "%+.1f %% (95 %% interval %+.1f to %+.1f %%).",
        100 * change,
        100 * low,
        100 * high);
  }
}
