package io.faultline.sweep;

import org.jspecify.annotations.Nullable;

/**
 * The answer to {@link SweepMessage.FindPlan}.
 *
 * @param plan as it was submitted, possibly by an earlier version; null if there is none
 */
public record StoredPlan(@Nullable SweepPlan plan) implements RemoteMessage {}
