package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Quantity.SHARE;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Measured;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.config.ReadaheadSpec;
import io.faultline.study.capture.Scattering;
import io.faultline.study.output.Figures;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A task that reads pages in order from slots that are not in order, so that a readahead state of
 * its own would not cure it: an entry of {@code scattered} in {@code summary.json}. The shares
 * refer to its sequential swap-ins.
 *
 * @param adjacentShare those from the slot next to the previous one
 * @param missShare those that missed the swap cache
 * @param privateMissShare the same in a run with a readahead state for each task
 */
public record ScatteredReader(
    String name,
    @Measured(SHARE) double adjacentShare,
    @Measured(SHARE) double missShare,
    @Measured(SHARE) double privateMissShare) {

  /** The indexes of the tasks that look scattered, before any control. */
  static IntStream suspects(MachineReport run) {
    // Another heuristic may miss for reasons of its own. A capture is judged by its recorded
    // events.
    ReadaheadSpec readahead = run.experiment().readahead();
    boolean judged =
        (readahead.algorithm().equals(ReadaheadSpec.HITS) || readahead.proposed())
            && readahead.marking() != ReadaheadSpec.Marking.NONE
            && run.killed().isEmpty()
            && run.invariantsHold()
            && CaptureExperiment.in(run.experiment()).isEmpty();
    return IntStream.range(0, judged ? run.tasks().size() : 0)
        .filter(task -> looksScattered(run, task));
  }

  static boolean looksScattered(MachineReport run, int task) {
    return Scattering.showsIn(
        run.tasks().get(task).slotOrder(), run.experiment().machine().pageCluster());
  }

  /** The control of a run; empty without a suspect, or if each task has its own state already. */
  public static Optional<Experiment> askedForBy(MachineReport run) {
    return suspects(run).findAny().isPresent()
        ? run.experiment().withPrivateReadahead()
        : Optional.empty();
  }

  /** The suspects that a run with private states confirms. The one with most misses comes first. */
  public static List<ScatteredReader> of(MachineReport run, MachineReport control) {
    return suspects(run)
        .filter(task -> control.killed().isEmpty() && looksScattered(control, task))
        .boxed()
        .sorted(Comparator.comparingLong(task -> -run.tasks().get(task).slotOrder().misses()))
        .map(task -> of(run.tasks().get(task), control.tasks().get(task)))
        .toList();
  }

  private static ScatteredReader of(
      MachineReport.TaskReport task, MachineReport.TaskReport control) {
    return new ScatteredReader(
        task.process() + "." + task.spec().name(),
        task.slotOrder().adjacentShare(),
        task.slotOrder().missShare(),
        control.slotOrder().missShare());
  }

  /** Describes the first reader, and counts the others. */
  static Optional<String> sentences(List<ScatteredReader> all) {
    String others =
        switch (all.size()) {
          case 0, 1 -> "";
          case 2 -> " " + all.get(1).name + " is scattered too.";
          default -> " " + (all.size() - 1) + " more tasks are scattered too.";
        };
    return all.stream()
        .findFirst()
        .map(
            first ->
                ("%s is scattered: it reads its pages in order, but only %s of them are in the slot next to the previous one."
                        + " It missed %s of them, and misses %s with a readahead state of its own.%s")
                    .formatted(
                        first.name,
                        Figures.wholePercent(first.adjacentShare),
                        Figures.wholePercent(first.missShare),
                        Figures.wholePercent(first.privateMissShare),
                        others));
  }
}
