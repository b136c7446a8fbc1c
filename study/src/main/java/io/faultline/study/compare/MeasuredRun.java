package io.faultline.study.compare;

import io.faultline.config.ConfigError;
import io.faultline.study.runs.RunResult;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a run, before a study has decided whether a kill is a result.
 *
 * @param acceptingKills the reading for a study that accepts kills
 * @param problem why the run did not complete; empty if it did
 * @param refusal why the machine did not accept the experiment
 */
public record MeasuredRun(Reading acceptingKills, String problem, @Nullable ConfigError refusal) {

  static MeasuredRun of(RunResult run, Predicate<String> wanted) {
    return new MeasuredRun(
        Metrics.reading(run, wanted, true),
        run.problem(),
        run instanceof RunResult.Refused refused ? refused.error() : null);
  }

  /** See {@link Metrics#reading(RunResult, Predicate, boolean)}. */
  public Reading reading(boolean acceptsKills) {
    return acceptingKills.killed() && !acceptsKills
        ? new Reading(acceptingKills.seed(), acceptingKills.interleaving(), Map.of(), problem, true)
        : acceptingKills;
  }
}
