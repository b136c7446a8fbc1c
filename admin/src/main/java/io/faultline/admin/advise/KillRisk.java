package io.faultline.admin.advise;

import io.faultline.admin.diagnosis.Note;
import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.Lru;
import io.faultline.study.report.KnownBug;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The kernel bugs of docs/findings.md that kill a cgroup while swap is free. A machine-wide setting
 * also reaches the cgroups that the emulated workload lacks, so the stress test cannot find them.
 */
enum KillRisk {
  INCOMPRESSIBLE_PAGES(
      "Incompressible pages in zswap can get any cgroup with a memory limit OOM-killed (commit dca4437a5861). "
          + KnownBug.LIMIT_ZSWAP),
  IDLE_SHRINKER(
      "zswap can get any cgroup with a memory limit OOM-killed, because it keeps incompressible pages (commit dca4437a5861) and its shrinker can start 2 s late (commit 1f2b4b28aafe). "
          + KnownBug.LIMIT_ZSWAP),
  UNUSED_READAHEAD(
      "Linux 6.16 to 7.3.8 cannot reclaim unused readahead from zswap, which can end in an OOM kill (commit 84798514db50). Keep vm.page-cluster at 0 while zswap is on."),
  EMPTY_INACTIVE_LIST(
      "The classic LRU can OOM-kill any cgroup at its memory limit while swap is free (commit 90a6f2a8f442). MGLRU avoids that."),
  PLUGGED_WRITES(
      "Swap readahead from a drive can get a cgroup with a limit below about 32 MiB OOM-killed (commit e70c301faece widened this bug). vm.page-cluster=0 avoids that."),
  REFUSED_FOLIOS(
      "zswap refuses large folios on this kernel, which can get a cgroup with memory.zswap.writeback=0 OOM-killed (commit 5ed890ce5147 widened this bug). If you have such a cgroup, turn large folios off.");

  final String warning;

  KillRisk(String warning) {
    this.warning = warning;
  }

  /**
   * The warnings of the risks that a change opens or widens. They are only details for a host's
   * first swap, because such a cgroup is also killed without swap.
   */
  static List<Note> warnings(Experiment stated, Experiment advised) {
    Note.Severity severity =
        stated.swapAreas().isEmpty() ? Note.Severity.DETAIL : Note.Severity.HARM;
    return Stream.of(values())
        .filter(risk -> risk.isIn(advised) && (!risk.isIn(stated) || risk.mayGrow(stated, advised)))
        .map(risk -> new Note(risk.warning, severity))
        .toList();
  }

  /** The warnings that other offered settings need, and the recommendation does not. */
  static List<Note> ofAlternatives(
      Trials trials, Map<Knob, String> best, List<Map<Knob, String>> others) {
    List<Note> given = warnings(trials.stated, trials.experiment(best));
    return others.stream()
        .flatMap(other -> warnings(trials.stated, trials.experiment(other)).stream())
        .filter(warning -> !given.contains(warning))
        .distinct()
        .map(
            warning ->
                Note.detail("An alternative to the recommendation has a risk: " + warning.text()))
        .toList();
  }

  private boolean isIn(Experiment host) {
    if (host.swapAreas().isEmpty()) {
      return false;
    }
    Kernel kernel = host.kernel();
    boolean zswap = host.zswap().isPresent();
    boolean readsAhead = host.machine().pageCluster() > 0;
    return switch (this) {
      case INCOMPRESSIBLE_PAGES ->
          zswap && !ShrinkerKnob.isOn(host) && KernelRule.ZSWAP_KEEPS_INCOMPRESSIBLE.in(kernel);
      case IDLE_SHRINKER ->
          ShrinkerKnob.isOn(host) && !KernelRule.ZSWAP_SHRINKER_FLUSHES.in(kernel);
      case UNUSED_READAHEAD ->
          zswap && readsAhead && !KernelRule.WRITES_UNMAPPED_SWAP_CACHE.in(kernel);
      case EMPTY_INACTIVE_LIST ->
          host.machine().lru() == Lru.CLASSIC && KernelRule.RECLAIM_STATISTICS_LAG.in(kernel);
      // 6.1 is the oldest kernel on which it was tried.
      case PLUGGED_WRITES -> readsAhead && SwapSize.pages(host) > 0 && kernel.since(6, 1);
      // Linux 6.8 added memory.zswap.writeback.
      case REFUSED_FOLIOS ->
          zswap
              && kernel.since(6, 8)
              && refusedSizes(host) != 0
              && !KernelRule.ZSWAP_STORES_LARGE_FOLIOS.in(kernel);
    };
  }

  private boolean mayGrow(Experiment stated, Experiment advised) {
    boolean otherPool =
        Stream.of(MachineKnob.COMPRESSION, MachineKnob.SIZE)
            .anyMatch(knob -> !knob.in(stated).equals(knob.in(advised)));
    return switch (this) {
      case INCOMPRESSIBLE_PAGES, IDLE_SHRINKER -> otherPool;
      case PLUGGED_WRITES ->
          advised.machine().pageCluster() > stated.machine().pageCluster()
              || (otherPool && MachineKnob.COMPRESSION.in(advised).equals(MachineKnob.NONE));
      case REFUSED_FOLIOS -> (refusedSizes(advised) & ~refusedSizes(stated)) != 0;
      case UNUSED_READAHEAD, EMPTY_INACTIVE_LIST -> false;
    };
  }

  /** The enabled folio sizes that reclaim passes to zswap without splitting them. */
  private static int refusedSizes(Experiment host) {
    int splitSizes = KernelRule.SMALLEST_FOLIO_SWAPPED_WHOLE.in(host.kernel()) - 1;
    return host.machine().folios().anySizes() & ~splitSizes;
  }
}
