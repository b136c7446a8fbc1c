package io.faultline.app.command;

import io.faultline.config.Experiment;
import io.faultline.study.compare.Difference;
import io.faultline.study.compare.Sampling;
import io.faultline.study.compare.WorkloadRuns;
import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.grade.Grade;
import io.faultline.study.grade.Grading;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Failures;
import io.faultline.study.output.ShellWords;
import io.faultline.validation.record.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command that helps most after a comparison.
 *
 * @param typed the words of the comparison
 * @param differences those of its main metric
 */
record NextComparison(List<String> typed, WorkloadRuns runs, List<Difference> differences) {
  private static final String SEEDS = "--seeds";
  private static final int USUAL_SEEDS = 20;

  /** A change that is still open with this many seeds is not worth more of them. */
  private static final int ENOUGH_SEEDS = 80;

  /** Options with a value that do not change what {@code record} would run. */
  private static final List<String> OF_COMPARE =
      List.of("--vary", SEEDS, "--metric", "--baseline", "--out", "--cores", "--distribution");

  /** A sentence and its command. */
  Block block() {
    return moreSeeds()
        .or(this::recording)
        .orElseGet(() -> step("To see every metric and task:", with(typed, "--all")));
  }

  private Optional<Block> moreSeeds() {
    int seeds = Math.max(USUAL_SEEDS, 4 * runs.seeds());
    long made = runs.sides().stream().mapToLong(side -> side.runs().size()).sum();
    boolean helps =
        runs.seeds() < ENOUGH_SEEDS
            && made * seeds <= (long) Sampling.MOST_RUNS * runs.seeds()
            && without(List.of("--budget")).equals(typed)
            && differences.stream().anyMatch(this::needsSeeds);
    return helps
        ? Optional.of(
            step(
                "More seeds may settle it. Use --all to see every metric.",
                with(without(List.of(SEEDS)), SEEDS, String.valueOf(seeds))))
        : Optional.empty();
  }

  private boolean needsSeeds(Difference difference) {
    Grade grade = difference.grade();
    return difference.result() == Difference.Result.INCONCLUSIVE
        || (isTentativeChange(difference)
            && grade != null
            && grade.subject() == Grade.Subject.TIME
            && !difference.effect().isDeterministic()
            && runs.seeds() < Grading.FEWEST_SEEDS);
  }

  private static boolean isTentativeChange(Difference difference) {
    Grade grade = difference.grade();
    return grade != null
        && grade.level() == Grade.Level.TENTATIVE
        && grade.claim() == Grade.Claim.CHANGED;
  }

  /** Only for an experiment that is named by one word and {@code --set}. */
  private Optional<Block> recording() {
    List<String> words = without(OF_COMPARE);
    List<Difference> open =
        differences.stream()
            .filter(NextComparison::isTentativeChange)
            .filter(each -> isRecordable(each.base()) && isRecordable(each.other()))
            .toList();
    if (open.isEmpty() || without(words, List.of("--set")).size() != 3) {
      return Optional.empty();
    }
    words.set(words.indexOf("compare"), "record");
    Map<String, String> base = open.get(0).base().settings();
    base.entrySet().forEach(each -> words.addAll(List.of("--set", each.toString())));
    for (Difference each : open) {
      words.add("--setting");
      words.add(
          each.other().settings().entrySet().stream()
              .map(Object::toString)
              .collect(Collectors.joining(", ")));
    }
    return Optional.of(
        step(
            "Use --all to see every metric. To check the change on Debian's newest update of this kernel:",
            with(words, SEEDS, "3", "--out", "real")));
  }

  /** One recording boots one kernel, and a comma would end a value of {@code --setting}. */
  private static boolean isRecordable(Side side) {
    Experiment experiment = side.experiment();
    return experiment != null
        && !side.settings().containsKey("kernel")
        && side.settings().values().stream().noneMatch(value -> value.contains(","))
        && Recorder.obstacle(experiment).isEmpty();
  }

  private List<String> without(List<String> options) {
    return without(typed, options);
  }

  /** The words without some options and their values. */
  private static List<String> without(List<String> words, List<String> options) {
    List<String> rest = new ArrayList<>();
    boolean isValue = false;
    for (String word : words) {
      if (!isValue && !options.contains(word.replaceFirst("=.*", ""))) {
        rest.add(word);
      }
      isValue = !isValue && options.contains(word);
    }
    return rest;
  }

  private static List<String> with(List<String> words, String... more) {
    return Stream.concat(words.stream(), Stream.of(more)).toList();
  }

  /** As an indented sentence, a long command is continued with backslashes. */
  private static Block step(String why, List<String> words) {
    return new Sentences(List.of(why, "  " + Failures.oneLine(ShellWords.line(words))));
  }
}
