package io.faultline.sweep;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@link SweepMessage.FindPlan}.
 *
 * @param plan as it was submitted, possibly by an earlier version; null if there is none
 * @param builds the IDs that its runs state, or will state when it is complete
 * @param old if it is unfinished, how many of its runs another build than the coordinator's made
 * @param maker the coordinator's program, which makes every new run
 */
public record StoredPlan(@Nullable SweepPlan plan, List<String> builds, int old, Maker maker)
    implements RemoteMessage {

  /** Copies the list. */
  public StoredPlan {
    builds = List.copyOf(builds);
  }

  /** Whether it is this very sweep, and not a later form of it. */
  public boolean is(SweepPlan other) {
    return plan != null && plan.id().equals(other.id());
  }
}
