package io.faultline.admin.advise;

import io.faultline.admin.advise.workload.ObservedUse;
import io.faultline.admin.advise.workload.Symptom;
import io.faultline.admin.diagnosis.Diagnosis;
import io.faultline.admin.diagnosis.State;
import io.faultline.config.Gauge;
import io.faultline.config.Reading;
import io.faultline.config.hocon.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that may help against a diagnosed cause. Each list has the smaller changes first.
 */
record Remedies(Diagnosis diagnosis, Optional<String> cgroup, Trials trials, Units units) {
  /** Settings that add room with one change, and then with two. */
  List<Map<Knob, String>> forRoom() {
    boolean ofZram = diagnosis.state() == State.HELD_BY_ZRAM;
    List<Map<Knob, String>> single =
        ofZram ? List.of(Map.of(MachineKnob.COMPRESSION, MachineKnob.NONE)) : moreRoom(Map.of());
    return Stream.concat(
            single.stream(), single.stream().flatMap(first -> moreRoom(first).stream()))
        .distinct()
        .toList();
  }

  /** A setting with one more limit raised, or with more swap. */
  List<Map<Knob, String>> moreRoom(Map<Knob, String> base) {
    double available = diagnosis.background().available().orElse(Double.MAX_VALUE);
    List<Knob> knobs =
        CapacityKnobs.of(units, cgroup.stream().toList(), (long) (available / Quantity.PAGE_BYTES));
    return extended(
        base,
        knobs.stream()
            .filter(this::hasEvidence)
            .map(this::generous)
            .map(this::aboveObserved)
            .toList());
  }

  /** A new memory limit covers what the cgroup held. After a kill, that includes its swap. */
  private Knob aboveObserved(Knob knob) {
    if (!(knob instanceof CapacityKnob limit) || limit.raised() instanceof SwapSize) {
      return knob;
    }
    ObservedUse use = ObservedUse.of(diagnosis);
    double least = use.memory() + (Symptom.of(diagnosis) == Symptom.KILL ? use.swap() : 0);
    return new CapacityKnob(
        limit.raised(),
        limit.candidates().stream().filter(pages -> pages >= least / Quantity.PAGE_BYTES).toList());
  }

  /** If it is not known how much a cgroup swaps, the smallest step may leave it swapping. */
  private Knob generous(Knob knob) {
    boolean unknown =
        Symptom.of(diagnosis) == Symptom.SWAP_INS
            && diagnosis.cgroup().filter(one -> one.get(Gauge.SWAP_USED).isEmpty()).isPresent();
    return unknown && knob instanceof CapacityKnob size && size.candidates().size() > 1
        ? new CapacityKnob(size.raised(), size.candidates().stream().skip(1).toList())
        : knob;
  }

  /** Advice does not count on swap that was only assumed, or that Kubernetes hands out. */
  private boolean hasEvidence(Knob knob) {
    Reading machine = diagnosis.background();
    return switch (knob.kind()) {
      case SWAP_SIZE -> machine.get(Gauge.SWAP_TOTAL).isPresent();
      case SWAP_MAX -> {
        Reading limited = diagnosis.cgroup().orElseThrow();
        yield diagnosis.state() == State.CGROUP_SWAP_LIMIT
            && Reserve.freeSwap(machine).orElse(0) >= Symptom.limit(limited)
            && !Units.isOfPod(limited.cgroup());
      }
      default -> true;
    };
  }

  /** A setting with one more change that makes paging cheaper. A compressor comes with its size. */
  List<Map<Knob, String>> cheaperPaging(Map<Knob, String> base) {
    List<Knob> knobs =
        trials.goal.kind() == Goal.Kind.RESPONSIVE
            ? ResponsiveKnobs.of(trials.goal, units)
            : List.of(MachineKnob.values());
    List<Map<Knob, String>> settings = new ArrayList<>();
    for (Map<Knob, String> setting :
        extended(base, knobs.stream().filter(Remedies::isSafeToGuess).toList())) {
      List<Map<Knob, String>> sized =
          setting.containsKey(MachineKnob.COMPRESSION) && trials.isPossible(setting)
              ? extended(setting, List.of(MachineKnob.SIZE))
              : List.of();
      settings.addAll(sized.isEmpty() ? List.of(setting) : sized);
    }
    // zswap wins a tie, for the reason that ZswapPreference gives.
    settings.sort(
        Comparator.comparing(
            setting -> setting.getOrDefault(MachineKnob.COMPRESSION, "").startsWith("zram")));
    return settings;
  }

  /**
   * Readahead, the LRU and the watermarks gain or lose with the order and the pace of the accesses,
   * which the evidence does not show.
   */
  private static boolean isSafeToGuess(Knob knob) {
    return switch (knob.kind()) {
      case COMPRESSION, COMPRESSED_SIZE, SWAPPINESS, MEMORY_LOW -> true;
      default -> false;
    };
  }

  private List<Map<Knob, String>> extended(Map<Knob, String> base, List<Knob> knobs) {
    List<Map<Knob, String>> settings = new ArrayList<>();
    for (Knob knob : knobs) {
      if (base.containsKey(knob) || !trials.isPossible(base)) {
        continue;
      }
      for (String value : trials.values(knob, base)) {
        if (knob == MachineKnob.SIZE || !value.equals(knob.in(trials.stated))) {
          Map<Knob, String> setting = Knob.copy(base);
          setting.put(knob, value);
          settings.add(setting);
        }
      }
    }
    return settings;
  }
}
