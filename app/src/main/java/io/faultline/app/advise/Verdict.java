package io.faultline.app.advise;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The advice. Its components are the keys of the JSON output.
 *
 * @param set the recommended changes; empty if there are none
 * @param effects empty if nothing is recommended, or if a process is killed
 * @param settings the recommendation as arguments of {@code --set}
 * @param lines the shell commands with which root applies it now
 * @param runs every emulated run that the advice took
 * @param seeds the new seeds on which the result was checked
 * @param overall the change of the geometric mean of the times that count
 * @param slower the processes that take significantly longer
 * @param runnerUp the best alternative, compared with the recommendation
 * @param otherKind the best zswap if zram is recommended, and the other way round; null if that is
 *     the runner-up
 * @param rejected the fastest candidate if it is not recommended, compared with the recommendation
 *     or, without one, with the current settings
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
    int seeds,
    Assumptions assumed,
    ModelError modelError,
    @Nullable Shift overall,
    @Nullable Sensitivity cpuCosts,
    List<String> slower,
    @Nullable Alternative runnerUp,
    @Nullable Alternative otherKind,
    @Nullable Alternative rejected,
    @Nullable Commands commands) {

  record Change(String name, String now, String advised) {}

  /** A relative change of time with its 95 % confidence interval; negative is faster. */
  record Shift(double change, double low, double high) {}

  /** The time of a process, and its relative change with the 95 % confidence interval. */
  record Effect(
      String name, double nowNanos, double advisedNanos, double change, double low, double high) {}

  record Cause(String name, double now, double advised) {}

  /** The overall change of time with half and with twice the CPU costs; null if there is a kill. */
  record Sensitivity(@Nullable Double halved, @Nullable Double doubled) {}

  /**
   * A setting that is not recommended.
   *
   * @param set its changes to the current settings
   * @param overall null if a process is killed on either side
   * @param objections why parts of a rejected candidate were dropped, in that order
   */
  record Alternative(
      List<Change> set,
      List<String> settings,
      @Nullable Shift overall,
      List<Effect> effects,
      List<String> killed,
      List<Objection> objections) {}

  /**
   * A part of a setting that gains too little.
   *
   * @param cpuCostFactor by which the CPU costs were multiplied
   * @param change of the time by adding this part; null if a process is killed
   */
  record Objection(List<Change> part, double cpuCostFactor, @Nullable Double change) {}
}
