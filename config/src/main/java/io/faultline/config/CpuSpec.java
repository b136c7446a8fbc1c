package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import java.util.Arrays;

/**
 * The CPUs as the tasks feel them.
 *
 * @param scheduler who runs next where more want to run than there are processors
 * @param timeSliceNanos time a task may keep a CPU while another waits, at least 1
 * @param costs what the kernel's work costs
 * @param emulated whether an instruction that reads and writes a place faults for reading first
 * @param switchesInAging whether a task that reclaims loses its CPU between any two walks
 */
public record CpuSpec(
    CpuScheduler scheduler,
    long timeSliceNanos,
    CpuCosts costs,
    boolean emulated,
    boolean switchesInAging) {

  static CpuSpec read(Section section) {
    Section costs = section.section("costs");
    return new CpuSpec(
        section.choice("scheduler", CpuScheduler::word, Arrays.asList(CpuScheduler.values())),
        section.nanos("time-slice", 1),
        CpuCosts.read(costs),
        section.flag("emulated"),
        section.flag("switches-in-aging"));
  }

  void print(Node node) {
    if (scheduler != CpuScheduler.KERNEL) {
      node.put("scheduler", scheduler.word());
    }
    if (switchesInAging) {
      node.flag("switches-in-aging", true);
    }
    if (emulated) {
      node.flag("emulated", true);
    }
    node.nanos("time-slice", timeSliceNanos);
    costs.print(node.child("costs"));
  }
}
