package io.faultline.admin.advise;

import io.faultline.admin.diagnosis.Note;
import io.faultline.config.Experiment;
import io.faultline.study.report.KnownBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps advice clear of the {@link KnownBug}s, or warns of them. A machine-wide setting also
 * reaches the cgroups that the emulated workload lacks, so the stress test cannot find their kills.
 */
record KillRisk(Experiment stated) {

  /**
   * The warnings of the risks that a change opens or widens. They are only details for a host's
   * first swap, because such a cgroup is also killed without swap.
   */
  List<Note> warnings(Experiment advised) {
    Note.Severity severity =
        stated.swapAreas().isEmpty() ? Note.Severity.DETAIL : Note.Severity.HARM;
    return Stream.of(KnownBug.values())
        .filter(bug -> bug.exposes(advised))
        .filter(bug -> !bug.exposes(stated) || mayGrow(bug, advised))
        .map(bug -> new Note(bug.warning(advised.kernel()), severity))
        .toList();
  }

  /** The warnings that other offered settings need, and the recommendation does not. */
  static List<Note> ofAlternatives(
      Trials trials, Map<Knob, String> best, List<Map<Knob, String>> others) {
    List<Note> given = trials.guard().warnings(trials.experiment(best));
    return others.stream()
        .flatMap(other -> trials.guard().warnings(trials.experiment(other)).stream())
        .filter(warning -> !given.contains(warning))
        .distinct()
        .map(risk -> Note.detail("An alternative to the recommendation has a risk: " + risk.text()))
        .toList();
  }

  private boolean mayGrow(KnownBug bug, Experiment advised) {
    boolean otherPool =
        Stream.of(MachineKnob.COMPRESSION, MachineKnob.SIZE)
            .anyMatch(knob -> !knob.in(stated).equals(knob.in(advised)));
    return switch (bug) {
      case INCOMPRESSIBLE_IN_ZSWAP, STALE_ZSWAP_SHRINKER -> otherPool;
      case PLUG_TESTS_OLDEST, PLUGGED_WRITES ->
          advised.machine().pageCluster() > stated.machine().pageCluster()
              || (otherPool && MachineKnob.COMPRESSION.in(advised).equals(MachineKnob.NONE));
      case REFUSED_LARGE_FOLIOS ->
          (KnownBug.unsplitSizes(advised) & ~KnownBug.unsplitSizes(stated)) != 0;
      default -> false;
    };
  }

  /** Whether a setting tunes a kernel with the readahead bug, and leaves it with zswap. */
  private boolean needsNoReadahead(Map<Knob, String> setting) {
    return KnownBug.UNUSED_ZSWAP_READAHEAD.isIn(stated.kernel())
        && setting.keySet().stream().anyMatch(MachineKnob.class::isInstance)
        && hasZswap(setting);
  }

  /** Whether a setting chooses or resizes a zswap that keeps incompressible pages. */
  boolean needsShrinker(Map<Knob, String> setting) {
    return KnownBug.INCOMPRESSIBLE_IN_ZSWAP.isIn(stated.kernel()) && tunesZswap(setting);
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
  List<Note> safeguards(Map<Knob, String> setting) {
    List<Note> notes = new ArrayList<>();
    if (needsNoReadahead(setting)) {
      notes.add(Note.detail(KnownBug.UNUSED_ZSWAP_READAHEAD.warning(stated.kernel())));
    }
    if (needsShrinker(setting)) {
      String bug = KnownBug.INCOMPRESSIBLE_IN_ZSWAP.inWords();
      notes.add(Note.detail("Keep the zswap shrinker on against OOM kills, because " + bug + "."));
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
    if (needsShrinker(setting) && !stated.hasZswapShrinker()) {
      safe.put(new ShrinkerKnob(), "true");
    }
    return safe;
  }
}
