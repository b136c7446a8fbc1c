package io.faultline.study.search;

import io.faultline.study.runs.Plan;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Runs workloads on both sides, and remembers the results so that a search can resume. */
final class Duels {

  private final Contenders sides;
  private final Criterion criterion;
  private final Runner runner;
  private final List<Duel> all;
  private final Consumer<List<Duel>> listener;

  /**
   * @param begun what an earlier search with the same settings has run
   * @param listener is told of new results
   */
  Duels(
      Contenders sides,
      Criterion criterion,
      Runner runner,
      List<Duel> begun,
      Consumer<List<Duel>> listener) {
    this.sides = sides;
    this.criterion = criterion;
    this.runner = runner;
    this.all = new ArrayList<>(begun);
    this.listener = listener;
  }

  /** All results so far, in order. */
  List<Duel> all() {
    return Collections.unmodifiableList(all);
  }

  /** The result for a workload and seeds. It is run only if it is not known. */
  Duel of(Search.Phase phase, Workload workload, int firstSeed, int seeds)
      throws InterruptedException {
    for (Duel duel : all) {
      if (duel.firstSeed() == firstSeed
          && duel.seeds() == seeds
          && duel.workload().equals(workload)) {
        return duel;
      }
    }
    return run(phase, List.of(workload), firstSeed, seeds).get(0);
  }

  /** Runs workloads side by side. */
  List<Duel> run(Search.Phase phase, List<Workload> workloads, int firstSeed, int seeds)
      throws InterruptedException {
    Plan<Workload> plan =
        Plan.of(
            workloads.parallelStream(),
            workload ->
                sides.experiments(workload).stream()
                    .flatMap(side -> Plan.seeded(side, firstSeed, seeds).stream())
                    .toList());
    Results<Workload, Outcome> results = runner.run(plan, Outcome.reduction(criterion.metric()));
    List<Duel> added = new ArrayList<>();
    for (Workload workload : workloads) {
      List<Outcome> both = results.of(workload);
      added.add(
          new Duel(
              all.size() + added.size() + 1,
              phase,
              workload,
              firstSeed,
              both.subList(0, seeds),
              both.subList(seeds, 2 * seeds)));
    }
    all.addAll(added);
    listener.accept(added);
    return added;
  }
}
