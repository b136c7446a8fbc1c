package io.faultline.study.hunt;

import io.faultline.config.pattern.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A generated machine with its processes. It uses only what a guest can record. */
record KernelWorkload(Traits machine, List<Traits> processes) {

  private static final int MOST_PROCESSES = 3;
  private static final int MOST_ACCESSES = 16_384;

  KernelWorkload {
    Objects.requireNonNull(machine);
    processes = List.copyOf(processes);
  }

  static KernelWorkload drawn(SplitMix64 random) {
    return firstSensible(
        () ->
            new KernelWorkload(
                Traits.SIMPLEST.redrawn(Trait.OF_MACHINE, random),
                Stream.generate(() -> Traits.SIMPLEST.redrawn(Trait.OF_PROCESS, random))
                    .limit(1 + random.nextBelow(MOST_PROCESSES))
                    .toList()));
  }

  /** This workload with one trait drawn again, so that its experiment differs. */
  KernelWorkload mutated(SplitMix64 random) {
    return Stream.generate(() -> firstSensible(() -> neighbor(random)))
        .filter(other -> !other.text().equals(text()))
        .findFirst()
        .orElseThrow();
  }

  private KernelWorkload neighbor(SplitMix64 random) {
    List<Trait> trait = List.of(Trait.values()[random.nextBelow(Trait.values().length)]);
    int process = random.nextBelow(processes.size());
    return Trait.OF_MACHINE.containsAll(trait)
        ? new KernelWorkload(machine.redrawn(trait, random), processes)
        : replacing(process, List.of(processes.get(process).redrawn(trait, random)));
  }

  /** The workloads that are simpler in one respect. Those that save most time come first. */
  List<KernelWorkload> simpler() {
    List<KernelWorkload> all = new ArrayList<>();
    for (int i = 0; i < processes.size(); i++) {
      all.add(replacing(i, List.of()));
    }
    // A limit adds reclaim and its kills, so it does not simplify a workload that has none.
    machine
        .simpler()
        .filter(simpler -> simpler.is(Trait.LIMIT, "none") == machine.is(Trait.LIMIT, "none"))
        .forEach(simpler -> all.add(new KernelWorkload(simpler, processes)));
    for (int i = 0; i < processes.size(); i++) {
      for (Traits simpler : processes.get(i).simpler().toList()) {
        all.add(replacing(i, List.of(simpler)));
      }
    }
    return all.stream().filter(KernelWorkload::makesSense).toList();
  }

  int pages() {
    return processes.stream().mapToInt(process -> process.number(Trait.PAGES)).sum();
  }

  /** The experiment, which names no kernel. */
  String text() {
    return text(1);
  }

  /** The same with {@code scale} times the memory, the data and the accesses. */
  String text(int scale) {
    return new WorkloadText(this, scale).text();
  }

  static boolean usesFile(Traits process) {
    return process.of(Trait.BACKING).endsWith("file");
  }

  private KernelWorkload replacing(int process, List<Traits> others) {
    List<Traits> changed = new ArrayList<>(processes);
    changed.remove(process);
    changed.addAll(process, others);
    return new KernelWorkload(machine, changed);
  }

  /** Whether it can swap, has something to measure, and is quick. */
  private boolean makesSense() {
    int accesses =
        processes.stream()
            .mapToInt(
                each ->
                    each.number(Trait.PAGES)
                        * each.number(Trait.PASSES)
                        * each.number(Trait.THREADS))
            .sum();
    boolean hasAnonymous = processes.stream().anyMatch(each -> !each.has(Trait.BACKING));
    return accesses <= MOST_ACCESSES
        && (accesses > 0 || (machine.has(Trait.SWAPOFF) && hasAnonymous))
        && processes.stream().noneMatch(each -> usesFile(each) && each.is(Trait.PASSES, "0"))
        && processes.stream().anyMatch(this::canSwap);
  }

  private boolean canSwap(Traits process) {
    return !usesFile(process)
        && !(machine.is(Trait.LIMIT, "none") && process.is(Trait.ARRIVAL, "growing"));
  }

  private static KernelWorkload firstSensible(Supplier<KernelWorkload> source) {
    return Stream.generate(source).filter(KernelWorkload::makesSense).findFirst().orElseThrow();
  }
}
