package io.faultline.app.advise;

import io.faultline.app.advise.Verdict.Change;
import io.faultline.app.advise.Verdict.Objection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reduces the fastest setting to the changes that can be trusted. A setting, and each part of it,
 * must gain more than the model error, and must still gain with half and with twice the CPU costs.
 */
record Selection(Trials trials, Descent descent, ModelError error) {

  /** What is left of a setting, and why the rest was dropped. */
  record Pruned(Map<Knob, String> kept, List<Objection> objections) {}

  /** The setting to recommend; empty if there is none. */
  Map<Knob, String> from(Map<Knob, String> fastest) throws InterruptedException {
    Map<Knob, String> kept = pruned(fastest).kept;
    if (kept.equals(fastest)) {
      return kept;
    }
    // The runner-up may reach the same gain with fewer changes, or depend less on the CPU.
    Optional<Map<Knob, String>> runnerUp = descent.runnerUp(fastest);
    if (runnerUp.isEmpty() || !isFaster(kept, runnerUp.get())) {
      return kept;
    }
    Map<Knob, String> other = pruned(runnerUp.get()).kept;
    return isFaster(kept, other) ? other : kept;
  }

  private boolean isFaster(Map<Knob, String> from, Map<Knob, String> to)
      throws InterruptedException {
    return change(from, to, CpuCostScale.AS_SET) < -Descent.WORTH;
  }

  /** Drops the weakest part that fails, and judges the remaining parts again without it. */
  Pruned pruned(Map<Knob, String> setting) throws InterruptedException {
    TreeMap<Double, Knob> weakestFirst = new TreeMap<>();
    for (Knob knob : setting.keySet()) {
      weakestFirst.put(-change(knob.removedFrom(setting), setting, CpuCostScale.AS_SET), knob);
    }
    List<Map<Knob, String>> reduced = new ArrayList<>();
    weakestFirst.values().forEach(knob -> reduced.add(knob.removedFrom(setting)));
    if (!setting.isEmpty()) {
      reduced.add(Map.of());
    }
    for (Map<Knob, String> without : reduced) {
      Optional<Objection> objection = objection(without, setting);
      if (objection.isPresent()) {
        Pruned rest = pruned(without);
        rest.objections.add(0, objection.get());
        return rest;
      }
    }
    return new Pruned(setting, new ArrayList<>());
  }

  private Optional<Objection> objection(Map<Knob, String> without, Map<Knob, String> setting)
      throws InterruptedException {
    for (CpuCostScale scale : CpuCostScale.values()) {
      double change = change(without, setting, scale);
      if (change >= (scale == CpuCostScale.AS_SET ? -error.median() : 0)) {
        List<Change> part = new ArrayList<>(trials.changes(setting));
        part.removeIf(
            each -> without.keySet().stream().anyMatch(it -> it.word.equals(each.name())));
        return Optional.of(
            new Objection(part, scale.factor, isTimed(without, setting, scale) ? change : null));
      }
    }
    return Optional.empty();
  }

  /** Whether no process is killed with either setting. */
  boolean isTimed(Map<Knob, String> from, Map<Knob, String> to, CpuCostScale scale)
      throws InterruptedException {
    return trials.run(List.of(from, to), 0, Descent.SEEDS, scale).stream()
        .allMatch(runs -> Contrast.killed(runs).isEmpty());
  }

  /** The relative change of the mean time, over the seeds of the search. */
  double change(Map<Knob, String> from, Map<Knob, String> to, CpuCostScale scale)
      throws InterruptedException {
    double[] costs = trials.costs(List.of(from, to), Descent.SEEDS, scale);
    return Math.expm1(costs[1] - costs[0]);
  }
}
