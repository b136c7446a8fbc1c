package io.faultline.config.hocon;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The words that other tools use for an experiment's keys. They are suggested, not accepted. */
final class Synonyms {

  /** Each row has a key and then its synonyms. The first row whose key is valid wins. */
  private static final Map<String, List<String>> KEYS =
      """
      tasks threads thread workers jobs
      copies count instances replicas number num n numjobs threads workers
      processes programs procs apps applications services workload
      vmas memory mappings regions buffers mmap
      vma region mapping buffer memory target
      objects tmpfs shmem shm shared-memory
      object tmpfs shmem shm
      groups cgroups cgroup memcg containers
      group cgroup memcg container
      devices disks disk drives drive storage
      device disk drive
      model type kind
      machine host system hardware
      kernel linux version release
      cpus cores vcpus processors nproc threads
      memory ram
      memory-max limit memory-limit max
      pages size length bytes
      size pages capacity length bytes
      first-page offset
      pattern mode type order rw
      passes loops iterations rounds
      accesses ops operations requests
      think pause compute
      start delay begin
      after depends-on wait-for
      background daemon forever
      write dirty store
      populate prefault touch fill
      fork-of parent
      exponent theta skew alpha
      stride step
      compressor algorithm codec
      queue-depth iodepth depth
      jitter noise
      """
          .lines()
          .map(row -> List.of(row.split(" ")))
          .flatMap(row -> row.stream().map(word -> Map.entry(word, row.get(0))))
          .collect(
              Collectors.groupingBy(
                  Map.Entry::getKey,
                  TreeMap::new,
                  Collectors.mapping(Map.Entry::getValue, Collectors.toList())));

  private Synonyms() {}

  /** The valid key that an unknown one stands for. */
  static Optional<String> of(String unknown, Collection<String> valid) {
    String word = unknown.toLowerCase(Locale.ROOT);
    return KEYS.getOrDefault(word, List.of()).stream().filter(valid::contains).findFirst();
  }
}
