package io.faultline.actors.swapoff;

import io.faultline.actors.memory.Memory;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.MachineSpec;

/**
 * The sleep of a successful swapoff for {@code percpu_ref_kill} and {@code synchronize_rcu}.
 *
 * <p>Source: mm/swapfile.c and kernel/rcu/tree.c, 7.3 [V]; traces of 6.1, 6.12 and 7.3.
 */
public record RcuWait(Kernel kernel, MachineSpec machine) {

  /**
   * On Linux 6.12 and 7.3 with several CPUs and 250 ticks per second, the grace periods take four
   * to six ticks, of which the first has already begun.
   */
  private static final long SEVERAL_CPUS_NANOS = 18_000_000;

  /**
   * How long the sleep takes. A reduced machine waits less, because its times are scaled up.
   *
   * @param sinceTickNanos the time from any earlier timer tick to the start of the sleep
   */
  public long nanos(long sinceTickNanos) {
    if (!KernelRule.SWAPOFF_WAITS_FOR_RCU.in(kernel)) {
      return 0;
    }
    long nanos =
        machine.cpus() > 1
            ? SEVERAL_CPUS_NANOS
            : ticksOfOneCpu() * Memory.TICK_NANOS - sinceTickNanos % Memory.TICK_NANOS;
    return Math.round(nanos / machine.cpu().lockScale());
  }

  /**
   * One tick starts the grace period, one reports the quiescent state, and one runs the callback of
   * {@code percpu_ref_kill}. Since 6.17, {@code synchronize_rcu} starts a grace period at once, but
   * the callback needs the one after it. Since 7.0, both end without a tick.
   */
  private int ticksOfOneCpu() {
    return KernelRule.RCU_REPORTS_OWN_CPU.in(kernel) ? 1 : 3;
  }
}
