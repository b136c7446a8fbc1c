package io.faultline.admin.diagnosis;

import static io.faultline.config.Gauge.ANONYMOUS;
import static io.faultline.config.Gauge.CACHE;
import static io.faultline.config.Gauge.SWAP_TOTAL;

import io.faultline.study.report.KnownBug;

/** What helps against a shortage that processes cause. */
final class Remedy {
  /** Follows each remedy that suggests zswap. Most evidence does not show the kernel's release. */
  static final String ZSWAP_RISK =
      " Since Linux %s, zswap can get a cgroup OOM-killed, so use it with vm.page-cluster=0. %s."
          .formatted(KnownBug.UNUSED_ZSWAP_READAHEAD.since().orElseThrow(), KnownBug.LIMIT_ZSWAP);

  static final String SWAPPING =
      "Run less at once, or add memory. zswap or zram makes swapping cheaper if the pages compress."
          + ZSWAP_RISK;
  static final String WITHOUT_SWAP =
      "If the machine freezes or kills programs, add swap or memory.";
  static final String IF_PROCESSES =
      "If processes filled memory and swap, add swap or memory, or run less at once.";
  static final String RAISE_LIMIT = "Raise the memory limit, or make the program use less.";

  private Remedy() {}

  static String exhausted(Figures machine) {
    return (machine.hasNoSwap()
            ? "Add swap or memory, or run less at once."
            : "Add more swap or memory, or run less at once. zswap adds no space.")
        + " If a program grows without end, only a fix or a limit helps.";
  }

  static String thrashing(Figures machine) {
    if (machine.availableShare() >= 1 - Figures.SHORT) {
      return "No swap setting can help much, because the cache already has most of the memory. Add memory, or use fewer files at once.";
    }
    return (machine.hasFreeSwap()
            ? "Raise vm.swappiness"
            : machine.has(SWAP_TOTAL) ? "Add swap" : "Make sure that swap is free")
        + ", so that idle anonymous pages make room for the cache. Otherwise add memory.";
  }

  static String swapLimit(Figures machine) {
    return "Raise the memory limit, or raise the swap limit (memory.swap.max, MemorySwapMax or --memory-swap)"
        + (machine.hasFreeSwap() ? "." : " and make sure that the machine has free swap.");
  }

  static String memoryLimit(Figures machine, Figures cgroup) {
    boolean lacksSwap =
        (machine.hasNoSwap() || machine.isSwapFull())
            && cgroup.get(ANONYMOUS) > cgroup.orZero(CACHE);
    return (cgroup.isLimitedByHigh()
            ? "Raise memory.high (MemoryHigh), or make the program use less."
            : RAISE_LIMIT)
        + (lacksSwap ? " Added swap also helps, if the cgroup may use it." : "");
  }

  static String daemon(KillReport.By by) {
    return switch (by) {
      case OOMD_FOR_SWAP ->
          "Add swap or memory, or limit the unit that grows. SwapUsedLimit in oomd.conf sets the threshold.";
      case OOMD_FOR_PRESSURE ->
          "Give the monitored cgroup more memory or faster swap. If the stalls are acceptable, raise ManagedOOMMemoryPressureLimit.";
      case OOMD ->
          "Give the cgroup more memory or swap, or relax the limit or rule that the log of systemd-oomd names.";
      case EARLYOOM ->
          "Add swap or memory, or run less at once. The options -m and -s of earlyoom set the thresholds.";
      case LMKD ->
          "Make the app use less memory, or run fewer apps at once. The device's ro.lmk properties set the thresholds.";
      case KUBELET ->
          "Raise the pod's memory request to what it uses, or run fewer pods on the node.";
      case NOBODY, KERNEL, KERNEL_OR_OOMD, KERNEL_FOR_CGROUP, KERNEL_FOR_MACHINE ->
          throw new IllegalArgumentException(by + " is not a daemon");
    };
  }
}
