package io.faultline.admin.advise;

import io.faultline.admin.advise.Steps.Phase;
import io.faultline.admin.diagnosis.Note;
import io.faultline.config.Experiment;
import io.faultline.config.GroupSpec;
import io.faultline.config.Lru;
import io.faultline.study.report.KnownBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps advice clear of the {@link KnownBug}s. A machine-wide setting also reaches the cgroups that
 * the emulated workload lacks, so the stress test cannot find their kills. A setting is {@link
 * #completed} with what avoids a bug, or else it is not recommended.
 */
record KillRisk(Experiment stated, Host host) {

  private static final long PAGES_OF_MIB = 256;
  private static final String MGLRU = Lru.MULTI_GENERATION.word();

  /** The releases that brought another kill by zswap, as major and minor number. */
  private static final List<List<Integer>> ZSWAP_KILLS =
      List.of(List.of(6, 16), List.of(6, 18), List.of(7, 3));

  /** The bugs that a change opens or widens, whichever cgroups the host has. */
  private Stream<KnownBug> opened(Experiment advised) {
    return Stream.of(KnownBug.values())
        .filter(bug -> bug.exposes(advised))
        .filter(bug -> !bug.exposes(stated) || mayGrow(bug, advised));
  }

  /** The bugs by which a change can get a cgroup of this host killed. */
  List<KnownBug> risks(Experiment advised) {
    return opened(advised).filter(this::mayHaveVictim).toList();
  }

  /** The limit from which a cgroup is safe from a bug. One above all memory is no limit. */
  private long safePages(KnownBug bug) {
    return bug == KnownBug.PLUG_TESTS_OLDEST || bug == KnownBug.PLUGGED_WRITES
        ? KnownBug.plugSafeMib(stated.kernel()) * PAGES_OF_MIB
        : stated.machine().memoryPages();
  }

  private boolean mayHaveVictim(KnownBug bug) {
    long safe = safePages(bug);
    return host.objects().smallestLimitPages().stream().noneMatch(pages -> pages >= safe)
        || stated.groups().stream().mapToLong(GroupSpec::memoryMaxPages).anyMatch(it -> it < safe);
  }

  private boolean threatens(KnownBug bug) {
    return bug.isIn(stated.kernel()) && mayHaveVictim(bug);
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

  /**
   * Whether a change may be recommended. A first swap area on a kernel without MGLRU may be,
   * because the cgroup that the classic LRU kills has no page cache left, and dies without swap
   * too.
   */
  boolean allows(Experiment advised) {
    return risks(advised).stream()
        .allMatch(
            bug ->
                bug == KnownBug.EMPTY_INACTIVE_LIST && stated.swapAreas().isEmpty() && !hasMglru());
  }

  private boolean hasMglru() {
    return host.allows(MachineKnob.LRU, MGLRU, stated);
  }

  /** The bug because of which a setting must come without readahead. */
  private Optional<KnownBug> againstReadahead(Map<Knob, String> setting) {
    if (KnownBug.UNUSED_ZSWAP_READAHEAD.isIn(stated.kernel())
        && setting.keySet().stream().anyMatch(MachineKnob.class::isInstance)
        && hasZswap(setting)) {
      return Optional.of(KnownBug.UNUSED_ZSWAP_READAHEAD);
    }
    boolean movesToDrive =
        SwapSize.pages(stated) == 0
            ? addsSwapFile(setting)
            : MachineKnob.NONE.equals(setting.get(MachineKnob.COMPRESSION));
    return Stream.of(KnownBug.PLUG_TESTS_OLDEST, KnownBug.PLUGGED_WRITES)
        .filter(bug -> movesToDrive && threatens(bug))
        .findFirst();
  }

  private static boolean addsSwapFile(Map<Knob, String> setting) {
    return setting.keySet().stream().anyMatch(knob -> knob.kind() == Tuning.Kind.SWAP_SIZE);
  }

  /** Whether a setting gives a first swap area to a host whose classic LRU would kill. */
  private boolean needsMglru(Map<Knob, String> setting) {
    return stated.swapAreas().isEmpty()
        && stated.machine().lru() == Lru.CLASSIC
        && (addsSwapFile(setting)
            || setting.getOrDefault(MachineKnob.COMPRESSION, "").startsWith("zram"))
        && threatens(KnownBug.EMPTY_INACTIVE_LIST)
        && hasMglru();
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

  /** Makes the commands refuse a machine on which the change would have a known kill. */
  void addChecks(Steps steps, Map<Knob, String> setting, Experiment advised) {
    opened(advised)
        .filter(bug -> !mayHaveVictim(bug))
        .mapToLong(bug -> safePages(bug) / PAGES_OF_MIB)
        .max()
        .ifPresent(mib -> steps.add(Phase.CHECK, "need_no_small_cgroup " + mib));
    boolean classic = Lru.CLASSIC.word().equals(setting.get(MachineKnob.LRU));
    Stream.concat(
            classic ? Stream.of(List.of(6, 12)) : Stream.empty(),
            tunesZswap(setting) ? ZSWAP_KILLS.stream() : Stream.empty())
        .filter(release -> !stated.kernel().since(release.get(0), release.get(1)))
        .findFirst()
        .ifPresent(
            release ->
                steps.add(
                    Phase.CHECK, "need_linux_before " + release.get(0) + " " + release.get(1)));
  }

  /** Says what keeps a change safe, and names a risk that nothing avoids. */
  List<Note> notes(Map<Knob, String> setting, Experiment advised) {
    List<Note> notes = new ArrayList<>();
    risks(advised).forEach(bug -> notes.add(Note.harm(bug.warning(stated.kernel()))));
    againstReadahead(setting).ifPresent(bug -> notes.add(keep("vm.page-cluster=0", bug)));
    if (needsMglru(setting)) {
      notes.add(keep("MGLRU on", KnownBug.EMPTY_INACTIVE_LIST));
    }
    if (needsShrinker(setting)) {
      notes.add(keep("the zswap shrinker on", KnownBug.INCOMPRESSIBLE_IN_ZSWAP));
    } else if (tunesZswap(setting)) {
      // The drop-in files outlast an upgrade.
      notes.add(
          Note.harm(
              "This advice is for Linux %s. Ask again for a newer kernel, where these zswap settings can get a cgroup OOM-killed."
                  .formatted(stated.kernel().release())));
    }
    opened(advised)
        .filter(bug -> !mayHaveVictim(bug))
        .forEach(
            bug ->
                notes.add(
                    Note.detail(
                        "The snapshot has no cgroup at risk, so ask again if you add one. "
                            + bug.warning(stated.kernel()))));
    return notes;
  }

  private static Note keep(String safeguard, KnownBug bug) {
    return Note.detail(
        "Keep %s against OOM kills, because %s.".formatted(safeguard, bug.inWords()));
  }

  /** Whether a setting asks for the opposite of what it is {@link #completed} with. */
  boolean forbids(Map<Knob, String> setting) {
    return againstReadahead(setting).isPresent()
        && !setting.getOrDefault(MachineKnob.PAGE_CLUSTER, "0").equals("0");
  }

  /** A setting without readahead, with MGLRU and with the shrinker, as far as it needs those. */
  Map<Knob, String> completed(Map<Knob, String> setting) {
    Map<Knob, String> safe = Knob.copy(setting);
    if (againstReadahead(setting).isPresent()) {
      safe.remove(MachineKnob.PAGE_CLUSTER);
      if (stated.machine().pageCluster() > 0) {
        safe.put(MachineKnob.PAGE_CLUSTER, "0");
      }
    }
    if (needsMglru(setting)) {
      safe.put(MachineKnob.LRU, MGLRU);
    }
    if (needsShrinker(setting) && !stated.hasZswapShrinker()) {
      safe.put(new ShrinkerKnob(), "true");
    }
    return safe;
  }
}
