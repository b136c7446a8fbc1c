package io.faultline.app.advise;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.ZramPool;
import io.faultline.actors.workload.OomKiller;
import io.faultline.app.emulate.Emulator;
import io.faultline.device.Zram;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the processes of a run went through.
 *
 * @param nanos how long each took; of one that runs in the background, a million accesses
 * @param causes figures that may explain it, by their words
 * @param paged whether any page left memory or came back
 * @param messages that it took to emulate
 * @param killed who was killed
 * @param why why the first of them was
 */
record Experience(
    Map<String, Double> nanos,
    Map<String, Double> causes,
    boolean paged,
    long messages,
    List<String> killed,
    String why) {

  static final String MAJOR_FAULTS = "major faults";

  /** A kill weighs more than any time. */
  private static final double KILL = 1000;

  private static final double MIB = 1 << 20;

  /** Reads a run; throws if it failed for another reason than its memory. */
  static Experience of(Emulator.Trial trial) {
    MachineReport report = trial.report();
    if (report == null && trial.ranOutOfMemory()) {
      return new Experience(
          Map.of(), Map.of(), true, 0, List.of("the machine"), "no process was left to kill");
    }
    if (report == null || !report.invariantsHold()) {
      throw new IllegalStateException(
          "a run failed, or an invariant does not hold", trial.failure());
    }
    Map<String, Double> nanos = new TreeMap<>();
    for (MachineReport.TaskReport task : report.tasks()) {
      double took = task.record().virtualNanos();
      if (task.spec().background()) {
        nanos.merge(
            task.process() + " (a million accesses)",
            1e6 * took / Math.max(1, task.record().accesses()),
            Math::max);
      } else {
        nanos.merge(task.process(), took, Math::max);
      }
    }
    report
        .builds()
        .forEach(build -> nanos.put(build.spec().name(), (double) build.record().elapsedNanos()));
    report
        .swapoffs()
        .forEach(
            off -> nanos.put("swapoff " + off.spec().name(), (double) off.record().elapsedNanos()));
    return new Experience(
        nanos,
        causes(report),
        report.vmstat().get(VmstatItem.PGSTEAL_ANON) + report.vmstat().get(VmstatItem.PGSTEAL_FILE)
                > 0
            || report.vmstat().get(VmstatItem.PSWPIN) + report.vmstat().get(VmstatItem.ZSWPIN) > 0,
        report.messages(),
        report.killed().stream().map(OomKiller.Victim::process).toList(),
        report.killed().isEmpty() ? "" : report.killed().get(0).why());
  }

  private static Map<String, Double> causes(MachineReport report) {
    Map<String, Double> causes = new LinkedHashMap<>();
    Vmstat counted = report.vmstat();
    causes.put(MAJOR_FAULTS, (double) counted.get(VmstatItem.PGMAJFAULT));
    causes.put("readahead hits", (double) counted.get(VmstatItem.SWAP_RA_HIT));
    causes.put("pages read ahead in vain", (double) report.ledger().wastedReadahead());
    causes.put(
        "pages read on the hits of another task", (double) report.ledger().stolenWindowPages());
    causes.put("file pages read again", (double) counted.get(VmstatItem.WORKINGSET_REFAULT_FILE));
    causes.put("direct reclaims", (double) counted.get(VmstatItem.ALLOCSTALL_NORMAL));
    for (MachineReport.DeviceReport device : report.devices()) {
      if (!(device.spec().figures() instanceof Zram)) {
        causes.put(
            "reads from " + device.spec().name(), (double) device.statistics().readRequests());
        causes.put(
            "pages written to " + device.spec().name(),
            (double) device.statistics().pagesWritten());
      }
    }
    causes.put("ms of CPU time in the kernel", report.systemNanos() / 1e6);
    long pool = report.zswap() == null ? 0 : report.zswap().poolTotalSize();
    causes.put(
        "MiB that compressed pages take",
        (pool + report.zram().stream().mapToLong(ZramPool.MmStat::memUsedMax).sum()) / MIB);
    return causes;
  }

  /** The logarithm of the geometric mean of the times of those who count; less is better. */
  double cost(Predicate<String> counts) {
    return killed.isEmpty()
        ? nanos.entrySet().stream()
            .filter(each -> counts.test(each.getKey()))
            .mapToDouble(each -> Math.log1p(each.getValue()))
            .average()
            .orElse(0)
        : KILL * killed.size();
  }
}
