package io.faultline.actors.machine;

import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.LockStat;
import io.faultline.config.LockClass;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The metrics of locks and TLB shootdowns, named by their paths in {@code summary.json}. Those of a
 * lock that was never taken are 0, so that a run without it can be compared.
 */
public final class LockMetrics {

  private static final String PREFIX = "locks.";

  /** The share of the CPU time that was spent spinning on any lock. */
  public static final String WAIT_SHARE = PREFIX + "waitShare";

  private LockMetrics() {}

  /** Whether a name, or a pattern for names, is about these metrics. */
  public static boolean includes(String name) {
    return name.startsWith(PREFIX) || name.startsWith("locks*");
  }

  /** The share of the run for which the busiest lock of a class was held. */
  public static double utilisation(MachineReport run, LockStat stat) {
    return run.virtualNanos() == 0
        ? Double.NaN
        : Math.min(1, (double) stat.busiestHoldNanos() / run.virtualNanos());
  }

  /**
   * The shootdowns for each page that went to a device, to zswap or to the bitmap of zero pages;
   * NaN if none did.
   */
  public static double shootdownsPerPage(MachineReport run) {
    // A page that zswap writes back is in both zswpout and pswpout.
    long pages =
        run.vmstat().get(VmstatItem.PSWPOUT)
            + run.vmstat().get(VmstatItem.ZSWPOUT)
            - run.vmstat().get(VmstatItem.ZSWPWB)
            + run.vmstat().get(VmstatItem.SWPOUT_ZERO);
    return pages <= 0 ? Double.NaN : (double) run.locks().shootdowns().count() / pages;
  }

  /** The CPU time that shootdowns took from their senders and their targets. */
  public static long shootdownNanos(MachineReport run) {
    return run.locks().shootdowns().senderNanos() + run.locks().shootdowns().targetNanos();
  }

  static void addTo(Map<String, ToDoubleFunction<MachineReport>> all) {
    all.put(PREFIX + "waitNanos", run -> run.locks().waitNanos());
    all.put(WAIT_SHARE, run -> run.locks().share(run.locks().waitNanos()));
    String shootdowns = PREFIX + "shootdowns.";
    all.put(shootdowns + "count", run -> run.locks().shootdowns().count());
    all.put(shootdowns + "interrupts", run -> run.locks().shootdowns().interrupts());
    all.put(shootdowns + "perPage", LockMetrics::shootdownsPerPage);
    all.put(shootdowns + "cpuNanos", LockMetrics::shootdownNanos);
    all.put(shootdowns + "cpuShare", run -> run.locks().share(shootdownNanos(run)));
    for (LockClass lock : LockClass.values()) {
      String name = PREFIX + "classes." + lock.word() + ".";
      all.put(name + "acquisitions", run -> run.locks().stat(lock).acquisitions());
      all.put(name + "contentions", run -> run.locks().stat(lock).contentions());
      all.put(name + "waitNanos", run -> run.locks().stat(lock).waitNanos());
      all.put(name + "waitShare", run -> run.locks().share(run.locks().stat(lock).spinNanos()));
      all.put(name + "holdNanos", run -> run.locks().stat(lock).holdNanos());
      all.put(name + "utilisation", run -> utilisation(run, run.locks().stat(lock)));
    }
  }
}
