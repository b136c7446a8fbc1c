package io.faultline.admin.advise;

import io.faultline.admin.snapshot.Snapshot;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Gauge;
import io.faultline.config.Observed;
import io.faultline.config.PastedNames;
import io.faultline.config.Reading;
import io.faultline.config.hocon.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the cgroups and sizes of an experiment relate to those of a real machine.
 *
 * @param cgroups the path below /sys/fs/cgroup, by the name of the emulated cgroup
 * @param containers those that kubectl can change, by the same name
 * @param services the Compose services and Docker containers, by the same name
 * @param realSizes whether the sizes of the workload are known to be real ones, and not scaled down
 * @param insideContainer whether Faultline saw only the inside of a container
 * @param smallestLimitPages the lowest memory.max of any cgroup with processes, or {@link
 *     Long#MAX_VALUE} if none has one; empty unless a snapshot lists them all
 */
record HostObjects(
    Map<String, String> cgroups,
    Map<String, PastedNames.PodContainer> containers,
    Map<String, String> services,
    boolean realSizes,
    boolean insideContainer,
    OptionalLong smallestLimitPages) {

  static final HostObjects NONE =
      new HostObjects(Map.of(), Map.of(), Map.of(), false, false, OptionalLong.empty());

  /** The real name of an emulated cgroup whose name had to be shortened, or else that name. */
  String unshortened(String group) {
    return Stream.of(
            Optional.ofNullable(containers.get(group)).map(PastedNames.PodContainer::name),
            Optional.ofNullable(services.get(group)),
            Optional.ofNullable(cgroups.get(group)).map(path -> path.replaceFirst(".*/", "")))
        .flatMap(Optional::stream)
        .filter(real -> real.replaceFirst("\\.[a-z]+$", "").length() > group.length())
        .findFirst()
        .orElse(group);
  }

  /** A snapshot names the root cgroup only if that is a container's. */
  static HostObjects of(ExperimentReader reader) {
    Optional<Observed> observed = reader.observed();
    Optional<PastedNames> pasted = reader.pasted();
    Map<String, String> cgroups = new TreeMap<>();
    pasted.ifPresent(names -> cgroups.putAll(names.cgroups()));
    observed.ifPresent(snapshot -> cgroups.putAll(snapshot.cgroups()));
    return new HostObjects(
        cgroups,
        pasted.map(PastedNames::containers).orElse(Map.of()),
        pasted.map(PastedNames::services).orElse(Map.of()),
        observed.isPresent()
            || pasted.map(PastedNames::fullSize).orElse(false)
            || !reader.traces().isEmpty(),
        cgroups.containsValue("/"),
        observed.map(HostObjects::smallestLimitPages).orElse(OptionalLong.empty()));
  }

  /** Old snapshots have no readings, a full list may be cut, and a container hides its host. */
  private static OptionalLong smallestLimitPages(Observed observed) {
    List<Reading> readings = observed.readings();
    if (readings.isEmpty()
        || readings.size() > Snapshot.MOST_CGROUPS
        || observed.cgroups().containsValue("/")) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        readings.stream()
            .flatMapToDouble(reading -> reading.get(Gauge.LIMIT).stream())
            .mapToLong(bytes -> (long) (bytes / Quantity.PAGE_BYTES))
            .min()
            .orElse(Long.MAX_VALUE));
  }
}
