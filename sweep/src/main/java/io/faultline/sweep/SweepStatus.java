package io.faultline.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * How far a sweep is.
 *
 * @param phase what the coordinator does
 * @param sweep id of the sweep; empty if there is none
 * @param name what a user calls it
 * @param points how many there are
 * @param done how many are recorded, failed ones included
 * @param failed how many are recorded with an error
 * @param dropped how many results came late and were dropped
 * @param running how many are being run
 * @param workers how many there are that can run the sweep
 * @param unfit the nodes that cannot
 * @param models the models that made the recorded runs
 * @param failure why the coordinator has given up its journal; empty if it has not
 */
public record SweepStatus(
    Phase phase,
    String sweep,
    String name,
    int points,
    int done,
    int failed,
    int dropped,
    int running,
    int workers,
    List<Unfit> unfit,
    List<ModelCounts.Model> models,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String failure)
    implements RemoteMessage {

  /** The status files of earlier versions lack the last components. */
  public SweepStatus {
    unfit = List.copyOf(Objects.requireNonNullElse(unfit, List.of()));
    models = List.copyOf(Objects.requireNonNullElse(models, List.of()));
    failure = Objects.requireNonNullElse(failure, "");
  }

  /** Says that the runs are of different models; empty if they are not. */
  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public String mixture() {
    return String.join(" ", ModelCounts.mixture(models));
  }

  public SweepStatus withModels(List<ModelCounts.Model> counted) {
    return new SweepStatus(
        phase, sweep, name, points, done, failed, dropped, running, workers, unfit, counted,
        failure);
  }

  SweepStatus withFailure(String why) {
    return new SweepStatus(
        phase, sweep, name, points, done, failed, dropped, running, workers, unfit, models, why);
  }

  /** A node that gets no work of this sweep, and why. */
  public record Unfit(String node, String reason) implements RemoteMessage {}

  /** The status of a sweep that no worker is running just now. */
  public static SweepStatus atRest(SweepPlan plan, int done, int failed) {
    Phase phase = done == plan.points() ? Phase.COMPLETE : Phase.RUNNING;
    return new SweepStatus(
        phase,
        plan.id(),
        plan.name(),
        plan.points(),
        done,
        failed,
        0,
        0,
        0,
        List.of(),
        List.of(),
        "");
  }

  /** What a coordinator does. */
  public enum Phase {
    /** It reads its journal, and knows of no sweep yet. */
    RECOVERING,
    /** There is no sweep. */
    IDLE,
    /** Points are left. */
    RUNNING,
    /** Every point is recorded. */
    COMPLETE
  }

  /** Before anything is known. */
  public static SweepStatus recovering() {
    return new SweepStatus(Phase.RECOVERING, "", "", 0, 0, 0, 0, 0, 0, List.of(), List.of(), "");
  }
}
