package io.faultline.study.report;

import io.faultline.config.Experiment;
import io.faultline.config.Sizes;
import io.faultline.study.capture.Change;
import io.faultline.trace.CaptureFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the advice for a capture clear of the {@link KnownBug}s by which readahead gets a cgroup
 * killed. A setting reaches every cgroup of the machine, so a replay without a kill proves nothing.
 */
public record ReadaheadHazards(CaptureFacts facts, Experiment captured) {
  /** Why a change must not be recommended, in a sentence; empty if it may be. */
  public Optional<String> against(Change change) {
    if (change.pageCluster() > 0
        && captured.zswap().isPresent()
        && KnownBug.UNUSED_ZSWAP_READAHEAD.isIn(captured.kernel())) {
      return Optional.of(
          "Only vm.page-cluster=0 is safe from OOM kills while zswap is on, because %s."
              .formatted(KnownBug.UNUSED_ZSWAP_READAHEAD.inWords()));
    }
    return Stream.of("smallest-memory-max", "before.memory.max")
        .flatMapToLong(key -> facts.number(key).stream())
        .filter(
            limit -> (limit >> 20) < KnownBug.plugSafeMib(captured.kernel()) && plugsMore(change))
        .sorted()
        .mapToObj(
            limit ->
                "A higher vm.page-cluster was not tried, because a cgroup on this machine has a limit of only %s, and a kernel bug could then OOM-kill it."
                    .formatted(Sizes.inWords(limit / 4096)))
        .findFirst();
  }

  /** Leaves the check to the commands if the capture does not state the other cgroups' limits. */
  public Change guarded(Change change) {
    return plugsMore(change) && facts.text("smallest-memory-max").isEmpty()
        ? change.requiring(
            List.of("need_no_small_cgroup " + KnownBug.plugSafeMib(captured.kernel())))
        : change;
  }

  private boolean plugsMore(Change change) {
    return change.pageCluster() > captured.machine().pageCluster()
        && !facts.areas().stream().allMatch(facts::isZram);
  }
}
