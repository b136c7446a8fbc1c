package io.faultline.study.report;

import com.fasterxml.jackson.annotation.JsonValue;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.machine.ReadaheadInUse;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.Experiment;
import io.faultline.config.KernelRule;
import io.faultline.config.ReadaheadSpec;
import io.faultline.config.SwapoffSpec;
import io.faultline.device.RamDisk;
import io.faultline.device.Zram;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Why a heuristic that an experiment selects instead of the kernel's did not choose every readahead
 * window. The components are the keys of {@code heuristic} in {@code summary.json}.
 *
 * @param choseSome false if it chose no window at all
 */
public record HeuristicUse(boolean choseSome, List<Reason> reasons) {

  /** The beginning of the columns in which a sweep stores this. */
  public static final String COLUMNS = "heuristic.";

  /** What kept misses from the heuristic. A sweep stores these names. */
  public enum Reason {
    TMPFS("With readahead.reach=kernel, the kernel's heuristic chooses the windows on tmpfs."),
    NO_ANON_VMA("On tmpfs, which has no anon_vma, li-2012 uses a fixed window with any setting."),
    SYNCHRONOUS_DEVICE(
        "Faults skip readahead on zram and RAM disks, so swap to a drive (devices.NAME.model=nvme)."),
    ZSWAP_BYPASS(
        "Faults on pages in zswap skip readahead unless you set patches.zswap-readahead-bypass=false."),
    SWAPOFF_BY_SLOTS(
        "Swapoff reads each page alone unless you set swapoff.NAME.order=page-tables."),
    SWAPOFF_FIXED(
        "Swapoff takes the largest window unless you set swapoff.NAME.variant to another value than fixed."),
    PAGE_CLUSTER("Readahead is off until you set vm.page-cluster above 0."),
    NO_MISSES(
        "No page had to be read from swap, so start the pages there (push-out=true) or lower machine.memory."),
    SWAPOFF_OF_POLICY("Swapoff keeps Linux's own readahead, and does not call a policy."),
    LEFT_TO_KERNEL("The policy left misses to Linux's own readahead.");

    private final String sentence;

    Reason(String sentence) {
      this.sentence = sentence;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Copies the list. */
  public HeuristicUse {
    reasons = List.copyOf(reasons);
  }

  /** That of a run; null if its heuristic is the kernel's, or chose every window. */
  public static @Nullable HeuristicUse of(MachineReport run) {
    Experiment experiment = run.experiment();
    String algorithm = experiment.readahead().algorithm();
    if (algorithm.equals(ReadaheadSpec.NO_READAHEAD)
        || algorithm.equals(KernelRule.READAHEAD_ALGORITHM.in(experiment.kernel()))) {
      return null;
    }
    ReadaheadInUse used = run.readaheadInUse();
    Set<Reason> reasons = used.skipped() ? skips(run) : EnumSet.noneOf(Reason.class);
    boolean replaced = used.tmpfs() != null && !algorithmOf(used.tmpfs()).equals(algorithm);
    if (replaced) {
      reasons.add(algorithm.equals(ReadaheadSpec.LI_2012) ? Reason.NO_ANON_VMA : Reason.TMPFS);
    }
    long fixed =
        run.swapoffs().stream()
            .filter(swapoff -> swapoff.spec().variant() == SwapoffSpec.Variant.FIXED)
            .mapToLong(swapoff -> calls(swapoff.windows()))
            .sum();
    if (fixed > 0) {
      reasons.add(Reason.SWAPOFF_FIXED);
    }
    boolean chose = calls(run.windows()) > fixed && (used.configured() || !replaced);
    if (experiment.readahead().policy()) {
      long ofSwapoffs = run.swapoffs().stream().mapToLong(each -> calls(each.windows())).sum();
      reasons.remove(Reason.SWAPOFF_FIXED);
      if (reasons.remove(Reason.SWAPOFF_BY_SLOTS) || ofSwapoffs > 0) {
        reasons.add(Reason.SWAPOFF_OF_POLICY);
      }
      if (run.leftToKernel()) {
        reasons.add(Reason.LEFT_TO_KERNEL);
      }
      chose = used.configured();
    }
    if (experiment.machine().pageCluster() == 0 && !experiment.readahead().policy()) {
      reasons.add(Reason.PAGE_CLUSTER);
    } else if (!chose && reasons.isEmpty() && run.killed().isEmpty()) {
      reasons.add(Reason.NO_MISSES); // Its advice would mislead if a kill prevented the misses.
    }
    return reasons.isEmpty() ? null : new HeuristicUse(chose, List.copyOf(reasons));
  }

  /** The causes of the reads that had no window. */
  private static Set<Reason> skips(MachineReport run) {
    Set<Reason> reasons = EnumSet.noneOf(Reason.class);
    Experiment experiment = run.experiment();
    if (run.swapoffs().stream()
        .anyMatch(
            each -> each.spec().order() == SwapoffSpec.Order.SLOTS && each.record().pages() > 0)) {
      reasons.add(Reason.SWAPOFF_BY_SLOTS);
    }
    if (KernelRule.ZSWAP_READAHEAD_BYPASS.in(experiment.kernel())
        && run.vmstat().get(VmstatItem.ZSWPIN) > 0) {
      reasons.add(Reason.ZSWAP_BYPASS);
    }
    boolean readsSynchronously =
        (KernelRule.SYNCHRONOUS_READS_SKIP_SWAP_CACHE.in(experiment.kernel())
                || KernelRule.SYNCHRONOUS_READS_ARE_ALONE.in(experiment.kernel()))
            && run.tasks().stream().anyMatch(task -> task.record().majorFaults() > 0)
            && run.devices().stream()
                .filter(device -> device.statistics().pagesRead() > 0)
                .map(device -> device.spec().figures())
                .anyMatch(figures -> figures instanceof Zram || figures instanceof RamDisk);
    // Pages of zeros and pages in zswap skip readahead on such a device without being read from it.
    boolean leftAlone = run.leftToKernel() && experiment.machine().pageCluster() == 0;
    if (readsSynchronously || (reasons.isEmpty() && !leftAlone)) {
      reasons.add(Reason.SYNCHRONOUS_DEVICE);
    }
    return reasons;
  }

  private static long calls(Map<Integer, Long> windows) {
    return windows.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The algorithm in the {@link ReadaheadSpec#words} of a readahead. */
  static String algorithmOf(String words) {
    boolean ofLinux = words.equals("cluster") || words.equals("vma");
    return ofLinux ? ReadaheadSpec.HITS : words.split(",", 2)[0];
  }

  /**
   * That of several runs of one experiment.
   *
   * @param runs with null for a run in which the heuristic chose every window
   */
  public static @Nullable HeuristicUse among(Collection<@Nullable HeuristicUse> runs) {
    Set<Reason> reasons = EnumSet.noneOf(Reason.class);
    boolean chose = false;
    for (HeuristicUse run : runs) {
      chose |= run == null || run.choseSome;
      reasons.addAll(run == null ? List.of() : run.reasons);
    }
    if (chose || reasons.size() > 1) {
      reasons.remove(Reason.NO_MISSES);
    }
    return reasons.isEmpty() ? null : new HeuristicUse(chose, List.copyOf(reasons));
  }

  /** The cells of a sweep's row: a 1 for each reason. */
  public Map<String, Double> cells() {
    Map<String, Double> cells = new LinkedHashMap<>();
    reasons.forEach(reason -> cells.put(column(choseSome, reason), 1.0));
    return cells;
  }

  /** The reverse of {@link #cells}; null if the row has none of them. */
  public static @Nullable HeuristicUse stored(Map<String, Double> cells) {
    for (boolean some : new boolean[] {false, true}) {
      List<Reason> reasons = new ArrayList<>(List.of(Reason.values()));
      reasons.removeIf(reason -> !Objects.equals(cells.get(column(some, reason)), 1.0));
      if (!reasons.isEmpty()) {
        return new HeuristicUse(some, reasons);
      }
    }
    return null;
  }

  private static String column(boolean some, Reason reason) {
    return COLUMNS + (some ? "some." : "none.") + reason;
  }

  /**
   * The note, with the settings that let the heuristic choose.
   *
   * @param subject the beginning of the sentence, such as {@code The heuristic leap}
   */
  public String note(String subject) {
    return "%s chose %s of the readahead windows. %s"
        .formatted(
            subject,
            choseSome ? "only some" : "none",
            reasons.stream().map(reason -> reason.sentence).collect(Collectors.joining(" ")));
  }
}
