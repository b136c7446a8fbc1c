package io.faultline.study.report;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.ObjectSpec;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.VmaSpec;
import io.faultline.config.ZswapSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The defects of released kernels that can decide a run. docs/findings.md has their recordings. */
public enum KnownBug {
  UNUSED_ZSWAP_READAHEAD(
      KernelRule.WRITES_UNMAPPED_SWAP_CACHE,
      true,
      "84798514db50",
      "Linux 6.16 to 7.3.8 cannot reclaim unused readahead from zswap",
      "Set vm.page-cluster=0, or use a kernel with commit 4436e171b0a4, such as 7.3.9 or 7.4."),
  EMPTY_INACTIVE_LIST(
      KernelRule.RECLAIM_STATISTICS_LAG,
      false,
      "90a6f2a8f442",
      "since Linux 6.12, the classic LRU can miss that its inactive list is empty",
      "MGLRU is not affected."),
  STALE_ZSWAP_SHRINKER(
      KernelRule.ZSWAP_SHRINKER_FLUSHES,
      true,
      "1f2b4b28aafe",
      "since Linux 7.3, the zswap shrinker acts on statistics that are up to 2 s old",
      "Reading the cgroup's memory.stat flushes those statistics."),
  INCOMPRESSIBLE_IN_ZSWAP(
      KernelRule.ZSWAP_KEEPS_INCOMPRESSIBLE,
      false,
      "dca4437a5861",
      "since Linux 6.18, zswap keeps incompressible pages in memory, and charges them to their cgroup",
      KnownBug.LIMIT_ZSWAP
          + " Turning zswap off also avoids the bug. zswap.shrinker_enabled=Y is enough on Linux 6.18 to 7.2, but not later."),
  NONFULL_CLUSTERS_FIRST(
      KernelRule.CLUSTERS_WITH_ROOM_FIRST,
      false,
      "9a42aed48421",
      "Linux 6.18 to 7.3.9 fills the holes of a used swap area before its free clusters",
      "Use swapon --discard=pages if the drive supports it, or Linux 7.3.10 or later."),
  PLUG_TESTS_OLDEST(
      KernelRule.PLUG_TESTS_OLDEST,
      false,
      "e70c301faece",
      "since Linux 6.16, 6.15.4 and 6.12.35, large swap writes stay in the block plug of a readahead window",
      "Set vm.page-cluster=0."),
  PLUGGED_WRITES(
      KernelRule.RECLAIM_FLUSHES_PLUG,
      true,
      KnownBug.NO_COMMIT,
      "reclaim can use up its retries while its swap writes wait in the block plug of a readahead window",
      "Set vm.page-cluster=0.");

  /** The commit of a bug whose origin is not known. */
  private static final String NO_COMMIT = "unknown";

  /** What keeps zswap from filling a cgroup, with or without the shrinker. */
  public static final String LIMIT_ZSWAP =
      "Set memory.zswap.max (MemoryZSwapMax) of each limited cgroup to a quarter of its limit, unless its memory.zswap.writeback is 0.";

  /** Unwritable pages are no suspect if they are a smaller share of the scanned pages. */
  private static final double LEAST_SCANS = 0.02;

  @SuppressWarnings("ImmutableEnumChecker") // A rule does not change after its declaration.
  private final KernelRule<Boolean> rule;

  private final boolean cured;
  public final String commit;
  final String description;
  public final String remedy;

  KnownBug(
      KernelRule<Boolean> rule, boolean cured, String commit, String description, String remedy) {
    this.rule = rule;
    this.cured = cured;
    this.commit = commit;
    this.description = description;
    this.remedy = remedy;
  }

  /** Its description and its commit, as the end of a sentence. */
  public String inWords() {
    return inWords(description, commit);
  }

  static String inWords(String description, String commit) {
    return commit.equals(NO_COMMIT) ? description : description + " (commit " + commit + ")";
  }

  /** The {@link #remedy} without a discard option that an experiment already has. */
  public String remedyIn(Experiment experiment) {
    List<String> without =
        experiment.swapAreas().stream()
            .filter(area -> !area.discard().ofFreedClusters())
            .map(SwapAreaSpec::name)
            .toList();
    if (this != NONFULL_CLUSTERS_FIRST || without.size() == experiment.swapAreas().size()) {
      return remedy;
    }
    return without.isEmpty()
        ? "Use Linux 7.4."
        : "Use swapon --discard=pages for swap.%s if the drive supports it, or Linux 7.3.10 or later."
            .formatted(String.join(" and swap.", without));
  }

  /** Whether another bug that decides a run is a special case of this one. */
  public boolean isCoveredBy(BugSummary found) {
    return this == PLUGGED_WRITES
        && found.commit().equals(PLUG_TESTS_OLDEST.commit)
        && found.kills() == 0;
  }

  /** The override that removes the bug. */
  String setting() {
    return rule.settingOf(cured);
  }

  /**
   * The same experiment without the bug; empty if the run shows no sign of it, or its release lacks
   * it.
   */
  public Optional<Experiment> controlOf(MachineReport run) {
    Kernel kernel = run.experiment().kernel();
    return rule.in(kernel) != cured
            && rule.in(kernel.unchanged()) != cured
            && run.invariantsHold()
            && isSuspectIn(run)
        ? Optional.of(run.experiment().withKernel(kernel.with(rule, cured)))
        : Optional.empty();
  }

  private boolean isSuspectIn(MachineReport run) {
    boolean killed = !run.killed().isEmpty();
    return switch (this) {
      case UNUSED_ZSWAP_READAHEAD ->
          run.memory().unwritableScans()
              > (killed ? 0 : LEAST_SCANS * (double) run.vmstat().get(VmstatItem.PGSCAN_ANON));
      case NONFULL_CLUSTERS_FIRST ->
          !KernelRule.DRIVES_TAKE_FREE_CLUSTERS.in(run.experiment().kernel())
              && ScatteredReader.suspects(run).findAny().isPresent();
      case PLUG_TESTS_OLDEST, PLUGGED_WRITES ->
          run.killed().stream().anyMatch(victim -> victim.why().endsWith("written to swap"));
      case EMPTY_INACTIVE_LIST ->
          run.killed().stream().anyMatch(victim -> victim.why().endsWith("out of date"));
      case INCOMPRESSIBLE_IN_ZSWAP ->
          run.vmstat().get(VmstatItem.ZSWPOUT) > 0
              && (killed
                  || (run.vmstat().get(VmstatItem.ZSWPWB) == 0
                      && !run.experiment().groups().isEmpty()
                      && hasIncompressiblePages(run.experiment())));
      case STALE_ZSWAP_SHRINKER ->
          run.experiment().zswap().filter(ZswapSpec::shrinkerEnabled).isPresent()
              && (killed
                  || (run.vmstat().get(VmstatItem.ZSWPOUT) > 0
                      && run.vmstat().get(VmstatItem.ZSWPWB) == 0));
    };
  }

  private static boolean hasIncompressiblePages(Experiment experiment) {
    return Stream.concat(
            experiment.objects().stream().map(ObjectSpec::content),
            experiment.processes().stream()
                .flatMap(process -> process.vmas().stream())
                .map(VmaSpec::content))
        .anyMatch(content -> content.incompressible() > 0);
  }
}
