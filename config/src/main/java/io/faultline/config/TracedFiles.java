package io.faultline.config;

import io.faultline.trace.TraceMapping;
import java.util.List;
import java.util.Optional;

/** Places the data files of recorded programs on the experiment's first drive. */
public final class TracedFiles {

  private TracedFiles() {}

  /**
   * The charged files of a process, in the order of its trace's mappings. There are none if the
   * experiment has no drive or an exact LRU: the files are then always in memory.
   */
  public static List<FileSpec> of(Experiment experiment, ProcessSpec process) {
    Optional<DeviceSpec> drive =
        experiment.devices().stream().filter(device -> device.model().queued()).findFirst();
    if (drive.isEmpty() || experiment.machine().lru() == Lru.EXACT) {
      return List.of();
    }
    int readAhead = FileSpec.defaultReadAhead(experiment.kernel(), drive.get());
    return charged(process).stream()
        .map(
            file ->
                new FileSpec(
                    process.name() + "." + file.name(),
                    drive.get().name(),
                    file.pages(),
                    readAhead))
        .toList();
  }

  /** The mappings of a process that are data files, whether or not an experiment can hold them. */
  public static List<TraceMapping> charged(ProcessSpec process) {
    return process.trace().stream()
        .flatMap(spec -> spec.trace().mappings().stream())
        .filter(TraceMapping::charged)
        .toList();
  }
}
