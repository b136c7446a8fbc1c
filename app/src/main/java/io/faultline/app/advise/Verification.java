package io.faultline.app.advise;

import io.faultline.app.advise.Verdict.Alternative;
import io.faultline.app.advise.Verdict.Change;
import io.faultline.app.advise.Verdict.Effect;
import io.faultline.app.console.Figures;
import io.faultline.app.console.TextTable;
import io.faultline.app.record.TimedRun;
import io.faultline.app.record.TimedRun.ProcessTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A setting on a real kernel, compared with its emulation.
 *
 * @param recommended false if the setting is the best rejected candidate
 * @param processes empty if a process is killed, because times are then not comparable
 * @param killedNow the processes that the real kernel kills with the current settings
 * @param killedThen those that it kills with the setting
 * @param helps whether the kernel gains; by more than the model error if the emulation did not
 * @param verdictAgrees whether the setting helps in both or in neither
 * @param agrees whether the verdict and the direction of each process's change agree
 */
record Verification(
    String kernel,
    int runs,
    List<Change> set,
    boolean recommended,
    List<Row> processes,
    List<String> killedNow,
    List<String> killedThen,
    List<String> caveats,
    boolean helps,
    boolean verdictAgrees,
    boolean agrees) {

  /**
   * One process. Recorded times are geometric means over the runs.
   *
   * @param agrees whether both changes have the same sign, or both are within the model error
   */
  record Row(
      Effect emulated, double nowNanos, double advisedNanos, double change, boolean agrees) {}

  /** The setting to record: the recommendation or, without one, the best rejected candidate. */
  static Optional<Alternative> subject(Verdict verdict) {
    return verdict.set().isEmpty()
        ? Optional.ofNullable(verdict.rejected())
        : Optional.of(
            new Alternative(
                verdict.set(),
                verdict.settings(),
                verdict.overall(),
                verdict.effects(),
                verdict.killedThen(),
                List.of()));
  }

  /** Compares a verdict with recorded runs of the current settings and of its subject. */
  static Verification of(
      Verdict verdict, List<TimedRun> before, List<TimedRun> after, Predicate<String> counts) {
    Alternative subject = subject(verdict).orElseThrow();
    ModelError error = verdict.modelError();
    List<String> killedNow = killed(before);
    List<String> killedThen = killed(after);
    boolean timed = killedNow.isEmpty() && killedThen.isEmpty();
    List<Row> rows = new ArrayList<>();
    for (Effect effect : timed ? subject.effects() : List.<Effect>of()) {
      double now = meanLog(before, effect.name()::equals);
      double then = meanLog(after, effect.name()::equals);
      double change = Math.expm1(then - now);
      boolean agrees =
          change * effect.change() > 0 || (error.covers(change) && error.covers(effect.change()));
      if (!Double.isNaN(change)) { // the recorder has named what it could not run
        rows.add(new Row(effect, Math.expm1(now), Math.expm1(then), change, agrees));
      }
    }
    boolean recommended = !verdict.set().isEmpty();
    boolean expected = recommended || !subject.objections().isEmpty();
    double needed = expected ? Descent.WORTH : error.median();
    boolean better =
        timed
            ? Math.expm1(meanLog(after, counts) - meanLog(before, counts)) < -needed
            : killedThen.size() < killedNow.size();
    boolean verdictAgrees = better == expected;
    boolean sameKills =
        killedNow.equals(sorted(verdict.killedNow()))
            && killedThen.equals(sorted(subject.killed()));
    return new Verification(
        before.get(0).kernel(),
        before.size() + after.size(),
        subject.set(),
        recommended,
        rows,
        killedNow,
        killedThen,
        Stream.concat(before.stream(), after.stream())
            .flatMap(run -> run.caveats().stream())
            .distinct()
            .toList(),
        better,
        verdictAgrees,
        verdictAgrees && sameKills && rows.stream().allMatch(Row::agrees));
  }

  private static Stream<ProcessTime> times(List<TimedRun> runs) {
    return runs.stream().flatMap(run -> run.processes().stream());
  }

  private static List<String> killed(List<TimedRun> runs) {
    return sorted(times(runs).filter(ProcessTime::killed).map(ProcessTime::name).toList());
  }

  private static List<String> sorted(List<String> names) {
    return names.stream().distinct().sorted().toList();
  }

  static double meanLog(List<TimedRun> runs, Predicate<String> names) {
    return times(runs)
        .filter(process -> names.test(process.name()))
        .mapToDouble(process -> Math.log1p((double) process.elapsedNanos()))
        .average()
        .orElse(Double.NaN);
  }

  String text() {
    List<String> said = new ArrayList<>();
    said.add(
        "Verification on Linux %s, from %s runs in QEMU, of the %s: %s."
            .formatted(
                kernel,
                runs,
                recommended ? "recommendation" : "best rejected candidate",
                VerdictText.settings(set, false)));
    if (!processes.isEmpty()) {
      said.add(table().stripTrailing());
    }
    if (processes.isEmpty()) {
      said.add("With the current settings, the kernel kills " + names(killedNow) + ".");
      said.add("With the change, it kills " + names(killedThen) + ".");
    }
    if (!caveats.isEmpty()) {
      said.add("The recorder marked runs as less reliable: " + String.join(", ", caveats) + ".");
    }
    said.add(conclusion());
    return String.join("\n", said) + "\n";
  }

  private String conclusion() {
    if (!verdictAgrees) {
      return helps
          ? "The kernel disagrees: the change helps there, although it is not recommended."
          : "The kernel disagrees: the change does not help there. Do not apply it.";
    }
    String verdict =
        !helps
            ? "the change is not worth making"
            : recommended ? "the change helps" : "the rejected change helps on this CPU";
    List<String> opposed =
        processes.stream().filter(row -> !row.agrees).map(row -> row.emulated.name()).toList();
    return agrees
        ? "The kernel agrees: " + verdict + ", and no process changes in another direction."
        : "The kernel agrees only in part: "
            + verdict
            + (opposed.isEmpty()
                ? ", but the OOM kills differ from the emulated ones."
                : ", but the direction of the change differs for " + names(opposed) + ".");
  }

  private static String names(List<String> names) {
    return names.isEmpty() ? "no process" : String.join(", ", names);
  }

  private String table() {
    TextTable table =
        new TextTable()
            .left("process")
            .left("source")
            .right("current")
            .right("changed")
            .right("change");
    for (Row row : processes) {
      Effect emulated = row.emulated;
      table.row(
          emulated.name(),
          "emulation",
          Figures.duration(emulated.nowNanos()),
          Figures.duration(emulated.advisedNanos()),
          signed(emulated.change()));
      table.row(
          emulated.name(),
          "kernel",
          Figures.duration(row.nowNanos),
          Figures.duration(row.advisedNanos),
          signed(row.change));
    }
    return table.render();
  }

  private static String signed(double change) {
    return String.format(Locale.ROOT, "%+.1f %%", 100 * change);
  }
}
