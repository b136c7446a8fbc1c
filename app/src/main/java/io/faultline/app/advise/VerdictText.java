package io.faultline.app.advise;

import io.faultline.app.advise.Verdict.Alternative;
import io.faultline.app.advise.Verdict.Change;
import io.faultline.app.advise.Verdict.Effect;
import io.faultline.app.advise.Verdict.Objection;
import io.faultline.app.advise.Verdict.Sensitivity;
import io.faultline.app.advise.Verdict.Shift;
import io.faultline.app.console.Figures;
import io.faultline.app.console.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The advice in sentences, without the commands. */
record VerdictText(Verdict verdict) {

  private static final int MOST_NAMED = 6;

  /** Programs read the names in the JSON output, so the text has its own words for some. */
  private static final Map<String, String> WORDS =
      Map.of(
          "pages read ahead in vain", "unused readahead pages",
          "pages read on the hits of another task", "pages read ahead on another task's hits",
          "file pages read again", "file refaults",
          "ms of CPU time in the kernel", "kernel CPU time (ms)",
          "MiB that compressed pages take", "memory used by compressed pages (MiB)");

  String render() {
    return Stream.of(lines(answer()), lines(alternatives()), lines(basis()), counters())
        .filter(paragraph -> !paragraph.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private static String lines(List<String> sentences) {
    return sentences.stream().map(sentence -> sentence + "\n").collect(Collectors.joining());
  }

  private List<String> answer() {
    List<String> said = new ArrayList<>();
    if (!verdict.set().isEmpty()) {
      said.add("Recommendation: " + settings(verdict.set(), true) + ".");
    } else if (verdict.killedNow().isEmpty()) {
      said.add("Recommendation: change nothing. No setting that was tried is reliably faster.");
    } else {
      said.add("Recommendation: none. No setting that was tried reliably prevents the OOM kill.");
    }
    if (!verdict.killedNow().isEmpty()) {
      said.add(
          "With the current settings, the OOM killer kills "
              + String.join(", ", verdict.killedNow())
              + ".");
    }
    if (!verdict.killedNow().isEmpty() && !verdict.set().isEmpty()) {
      said.add(
          verdict.killedThen().isEmpty()
              ? "With the recommendation, every process completes."
              : "With the recommendation, it still kills "
                  + String.join(", ", verdict.killedThen())
                  + ".");
    }
    List<Effect> effects = verdict.effects();
    for (int i = 0; i < effects.size(); i++) {
      if (i < MOST_NAMED / 2 || i >= effects.size() - MOST_NAMED / 2) {
        said.add(sentence(effects.get(i)));
      }
    }
    if (effects.size() > MOST_NAMED) {
      said.add("The changes of the other processes are between these.");
    }
    Shift overall = verdict.overall();
    if (overall != null && effects.size() > 1) {
      said.add("Overall, the workload takes " + shift(overall, "") + ".");
    }
    if (!verdict.slower().isEmpty()) {
      said.add("Slower with this change: " + String.join(", ", verdict.slower()) + ".");
    } else if (!effects.isEmpty()) {
      said.add("No process is significantly slower.");
    }
    said.addAll(verdict.notes());
    return said;
  }

  private List<String> alternatives() {
    List<String> said = new ArrayList<>();
    Alternative runnerUp = verdict.runnerUp();
    if (runnerUp != null) {
      said.add("Runner-up: " + settings(runnerUp.set(), false) + "." + comparison(runnerUp));
    }
    Alternative otherKind = verdict.otherKind();
    if (otherKind != null) {
      said.add(
          "Best with the other kind of compressed swap: "
              + settings(otherKind.set(), false)
              + "."
              + comparison(otherKind));
    }
    Alternative rejected = verdict.rejected();
    if (rejected != null && (verdict.killedNow().isEmpty() || rejected.killed().isEmpty())) {
      said.add(
          "Best rejected candidate: "
              + settings(rejected.set(), false)
              + "."
              + comparison(rejected));
    }
    if (!verdict.noDifference().isEmpty()) {
      said.add(
          "These settings change the time by less than "
              + whole(Descent.WORTH)
              + ": "
              + verdict.noDifference().stream()
                  .map(VerdictText::name)
                  .collect(Collectors.joining(", "))
              + ".");
    }
    return said;
  }

  private String comparison(Alternative other) {
    return difference(other)
        + other.objections().stream().map(this::reason).collect(Collectors.joining());
  }

  private String difference(Alternative other) {
    Shift shift = other.overall();
    if (shift == null) {
      return other.killed().isEmpty()
          ? " With it, every process completes."
          : " With it, the OOM killer kills " + String.join(", ", other.killed()) + ".";
    }
    return " It takes "
        + shift(
            shift,
            verdict.set().isEmpty() ? " than the current settings" : " than the recommendation")
        + "."
        + (verdict.modelError().covers(shift.change())
            ? " The two are indistinguishable within the model error."
            : shift.low() < 0 && shift.high() > 0 ? " The difference is not significant." : "");
  }

  private String reason(Objection objection) {
    String part = settings(objection.part(), false);
    Double change = objection.change();
    if (change == null && objection.cpuCostFactor() == 1) {
      return " Adding " + part + " does not reduce the OOM kills.";
    }
    String outcome = change == null ? "ends in an OOM kill" : "gives " + time(change);
    if (objection.cpuCostFactor() == 1) {
      return " Adding %s %s, but a gain must exceed the model error of %s."
          .formatted(part, outcome, whole(verdict.modelError().median()));
    }
    return " With %s the CPU costs, %s %s."
        .formatted(objection.cpuCostFactor() < 1 ? "half" : "twice", part, outcome);
  }

  private List<String> basis() {
    List<String> said = new ArrayList<>();
    said.add("Assumed machine: " + verdict.assumed().machine() + ".");
    said.add("Assumed workload: " + verdict.assumed().workload() + ".");
    said.add(
        ("Model error: half of the emulated times are within %s of a real kernel's, and nine in ten"
                + " are within %s. The confidence intervals (CI) cover only the variation between"
                + " random seeds.")
            .formatted(
                whole(verdict.modelError().median()),
                whole(verdict.modelError().ninetiethPercentile())));
    Sensitivity costs = verdict.cpuCosts();
    if (costs != null) {
      said.add(
          "With half the CPU costs, %s. With twice the CPU costs, %s."
              .formatted(
                  outcome("the recommendation", costs.halved()), outcome("it", costs.doubled())));
    }
    said.add(
        "Based on %s emulated runs. The result was checked on %s seeds that the search did not use."
            .formatted(verdict.runs(), verdict.seeds()));
    return said;
  }

  private static String outcome(String subject, @Nullable Double change) {
    return change == null
        ? "an OOM kill leaves no times to compare"
        : subject + " takes " + time(change);
  }

  private String counters() {
    TextTable table = new TextTable().left("counter").right("current").right("recommended");
    verdict
        .why()
        .forEach(
            cause ->
                table.row(
                    WORDS.getOrDefault(cause.name(), cause.name()),
                    Math.round(cause.now()),
                    Math.round(cause.advised())));
    return table.render();
  }

  /** A list of changes, such as "zswap with lz4, sized at 35 % of memory, vm.swappiness=180". */
  static String settings(List<Change> set, boolean withCurrent) {
    if (set.isEmpty()) {
      return "the current settings";
    }
    return set.stream()
        .map(
            change ->
                value(change.name(), change.advised())
                    + (withCurrent ? current(change, set.size()) : ""))
        .collect(Collectors.joining(", "));
  }

  private static String current(Change change, int changes) {
    if (change.name().equals(Knob.SIZE.word)) {
      return changes > 1 && change.now().equals("0") ? "" : " (currently " + change.now() + " %)";
    }
    boolean worded =
        change.name().equals(Knob.COMPRESSION.word) || change.name().equals(Knob.LRU.word);
    return " (currently " + (worded ? value(change.name(), change.now()) : change.now()) + ")";
  }

  private static String value(String name, String value) {
    if (name.equals(Knob.COMPRESSION.word)) {
      return value.equals(Knob.NONE) ? "no compressed swap" : value;
    }
    if (name.equals(Knob.LRU.word)) {
      return value.equals("mglru") ? "MGLRU" : "the " + value + " LRU";
    }
    return name.equals(Knob.SIZE.word) ? "a size of " + value + " % of memory" : name + "=" + value;
  }

  private static String name(String word) {
    return word.equals(Knob.SIZE.word) ? "the size of compressed swap" : word;
  }

  private static String sentence(Effect effect) {
    return "%s takes %s instead of %s, which is %s."
        .formatted(
            effect.name(),
            Figures.duration(effect.advisedNanos()),
            Figures.duration(effect.nowNanos()),
            shift(new Shift(effect.change(), effect.low(), effect.high()), ""));
  }

  private static String shift(Shift shift, String against) {
    return String.format(
        Locale.ROOT,
        "%s%s (95 %% CI %+.1f to %+.1f %%)",
        time(shift.change()),
        against,
        100 * shift.low(),
        100 * shift.high());
  }

  private static String time(double change) {
    return String.format(
        Locale.ROOT, "%.1f %% %s time", 100 * Math.abs(change), change < 0 ? "less" : "more");
  }

  static String whole(double share) {
    return Math.round(100 * share) + " %";
  }
}
