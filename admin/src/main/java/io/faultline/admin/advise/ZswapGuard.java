package io.faultline.admin.advise;

import io.faultline.admin.diagnosis.Note;
import io.faultline.config.Experiment;
import io.faultline.config.KernelRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps advice clear of two bugs of zswap. Linux 6.16 to 7.3.8 cannot reclaim unused readahead from
 * it. Since 6.18, only the shrinker frees a cgroup of its incompressible pages. Whether either ends
 * in a kill depends on accesses and cgroups that a search only assumes. {@link KillRisk} names the
 * risks that remain.
 */
record ZswapGuard(Experiment stated) {

  /** Whether a setting tunes a kernel with the readahead bug, and leaves it with zswap. */
  private boolean needsNoReadahead(Map<Knob, String> setting) {
    return !KernelRule.WRITES_UNMAPPED_SWAP_CACHE.in(stated.kernel())
        && setting.keySet().stream().anyMatch(MachineKnob.class::isInstance)
        && hasZswap(setting);
  }

  /** Whether a setting chooses or resizes a zswap that keeps incompressible pages. */
  boolean needsShrinker(Map<Knob, String> setting) {
    return KernelRule.ZSWAP_KEEPS_INCOMPRESSIBLE.in(stated.kernel()) && tunesZswap(setting);
  }

  private boolean tunesZswap(Map<Knob, String> setting) {
    return (setting.containsKey(MachineKnob.COMPRESSION) || setting.containsKey(MachineKnob.SIZE))
        && hasZswap(setting);
  }

  private boolean hasZswap(Map<Knob, String> setting) {
    return setting
        .getOrDefault(MachineKnob.COMPRESSION, MachineKnob.COMPRESSION.in(stated))
        .startsWith("zswap");
  }

  /** Says what keeps a setting safe. */
  List<Note> warnings(Map<Knob, String> setting) {
    List<Note> notes = new ArrayList<>();
    if (needsNoReadahead(setting)) {
      notes.add(Note.detail(KillRisk.UNUSED_READAHEAD.warning));
    }
    if (needsShrinker(setting)) {
      notes.add(
          Note.detail(
              "Keep the zswap shrinker on. Without it, incompressible pages stay in memory until their cgroup is OOM-killed (commit dca4437a5861)."));
    } else if (tunesZswap(setting)) {
      // The release may be only assumed, and the drop-in files outlast an upgrade.
      notes.add(
          Note.harm(
              "This advice is for Linux %s. Ask again for a newer kernel, where these zswap settings can get a cgroup OOM-killed."
                  .formatted(stated.kernel().release())));
    }
    return notes;
  }

  /** Whether a setting asks for readahead that it must not have. */
  boolean forbids(Map<Knob, String> setting) {
    return needsNoReadahead(setting)
        && !setting.getOrDefault(MachineKnob.PAGE_CLUSTER, "0").equals("0");
  }

  /** A setting with readahead turned off and the shrinker turned on, as far as it needs that. */
  Map<Knob, String> completed(Map<Knob, String> setting) {
    Map<Knob, String> safe = Knob.copy(setting);
    if (needsNoReadahead(setting)) {
      safe.remove(MachineKnob.PAGE_CLUSTER);
      if (stated.machine().pageCluster() > 0) {
        safe.put(MachineKnob.PAGE_CLUSTER, "0");
      }
    }
    if (needsShrinker(setting) && !ShrinkerKnob.isOn(stated)) {
      safe.put(new ShrinkerKnob(), "true");
    }
    return safe;
  }
}
