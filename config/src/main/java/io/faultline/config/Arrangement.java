package io.faultline.config;

import io.faultline.config.PartRanks.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Puts the parts of an experiment into the order that its seed and its key {@code order} give. */
final class Arrangement {

  private record Placed<T>(T part, int position, long draw) {}

  private final Experiment stated;
  private final Order order;
  private final PartRanks ranks;

  Arrangement(Experiment stated) {
    this.stated = stated;
    order = stated.order();
    ranks = new PartRanks(stated, task -> true);
  }

  Experiment experiment() {
    List<GroupSpec> groups = shuffled(Kind.CGROUP, stated.groups(), GroupSpec::name);
    return new Experiment(
        stated.name(),
        stated.kernel(),
        stated.machine(),
        groups,
        ranked(Kind.DEVICE, stated.devices(), DeviceSpec::name),
        ranked(Kind.AREA, stated.swapAreas(), SwapAreaSpec::name),
        sorted(
            stated.processes().stream().map(this::process).toList(),
            order::position,
            process -> draw(Kind.PROCESS, process.name())),
        shuffled(Kind.OBJECT, stated.objects(), ObjectSpec::name),
        shuffled(Kind.FILE, stated.files(), FileSpec::name),
        shuffled(Kind.BUILD, stated.builds(), BuildSpec::name),
        stated.readahead(),
        shuffled(Kind.SWAPOFF, stated.swapoffs(), SwapoffSpec::name),
        shuffled(Kind.RECLAIM, stated.memoryReclaims(), MemoryReclaimSpec::name),
        shuffled(Kind.SENPAI, stated.senpais(), SenpaiSpec::name),
        stated.oomd().map(this::oomd),
        stated.kubelet().map(this::kubelet),
        stated.init(),
        stated.pushOut(),
        stated.intersperse(),
        stated.hibernation(),
        stated.usedSwap(),
        stated.zswap(),
        stated.seed(),
        order,
        stated.interleaving(),
        stated.schedule(),
        stated.jitter(),
        stated.deviceJitter(),
        stated.parameters());
  }

  /** The threads and mappings of a trace stay in their recorded order. */
  private ProcessSpec process(ProcessSpec process) {
    return process.trace().isPresent()
        ? process
        : process.with(
            within(process, Kind.VMA, process.vmas(), VmaSpec::name),
            within(process, Kind.TASK, process.tasks(), TaskSpec::name));
  }

  private OomdSpec oomd(OomdSpec oomd) {
    return new OomdSpec(
        oomd.swapUsedLimit(),
        oomd.defaultPressureLimit(),
        oomd.defaultDurationNanos(),
        oomd.rootKillsOnSwap(),
        shuffled(Kind.CGROUP, oomd.units(), OomdSpec.Unit::group));
  }

  private KubeletSpec kubelet(KubeletSpec kubelet) {
    return new KubeletSpec(
        kubelet.hard(),
        kubelet.soft(),
        kubelet.graceNanos(),
        kubelet.minimumReclaim(),
        kubelet.kubeReservedBytes(),
        kubelet.systemReservedBytes(),
        kubelet.limitedSwap(),
        kubelet.singleProcessOomKill(),
        kubelet.periodNanos(),
        shuffled(Kind.CGROUP, kubelet.pods(), PodSpec::name));
  }

  private <T> List<T> within(
      ProcessSpec process, Kind kind, List<T> parts, Function<T, String> name) {
    return sorted(
        parts,
        part -> order.position(process, name.apply(part)),
        part -> draw(kind, process.name() + "." + name.apply(part)));
  }

  private <T> List<T> shuffled(Kind kind, List<T> parts, Function<T, String> name) {
    return sorted(
        parts, part -> order.position(name.apply(part)), part -> draw(kind, name.apply(part)));
  }

  /** The hardware is the same with every seed. */
  private <T> List<T> ranked(Kind kind, List<T> parts, Function<T, String> name) {
    return sorted(parts, part -> ranks.of(kind, name.apply(part)), part -> 0);
  }

  private long draw(Kind kind, String name) {
    return Seeds.derive(stated.seed(), "order " + kind + " " + ranks.of(kind, name));
  }

  /** Sorts by the position in the key {@code order}, and then by a random draw. */
  static <T> List<T> sorted(List<T> parts, ToIntFunction<T> position, ToLongFunction<T> draw) {
    return parts.stream()
        .map(part -> new Placed<>(part, position.applyAsInt(part), draw.applyAsLong(part)))
        .sorted(
            Comparator.<Placed<T>>comparingInt(Placed::position).thenComparingLong(Placed::draw))
        .map(Placed::part)
        .toList();
  }
}
