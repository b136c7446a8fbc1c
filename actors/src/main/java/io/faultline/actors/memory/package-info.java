/**
 * Page frames, cgroup limits and reclaim. Start with the actor {@link Memory}. {@link TryCharge}
 * serves requests for frames, {@link Reclaim} scans the cgroups when there is no room, and {@link
 * ShrinkFolioList} evicts one batch of pages. {@link ChargeState} and {@link ReclaimState} name
 * what each of them can wait for.
 */
@NullMarked
package io.faultline.actors.memory;

import org.jspecify.annotations.NullMarked;
