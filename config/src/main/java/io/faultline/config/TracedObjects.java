package io.faultline.config;

import io.faultline.trace.TraceMapping;
import java.util.ArrayList;
import java.util.List;

/** Makes tmpfs objects of the shared memory and the tmpfs files of recorded programs. */
public final class TracedObjects {
  private TracedObjects() {}

  /**
   * The objects of a process, named {@code PROCESS.MAPPING}, in the order of its trace's mappings.
   */
  public static List<ObjectSpec> of(ProcessSpec process) {
    return mappings(process).stream()
        .map(
            mapping ->
                new ObjectSpec(
                    process.name() + "." + mapping.name(),
                    process.group(),
                    mapping.pages(),
                    false,
                    ContentSpec.PROGRAM))
        .toList();
  }

  /**
   * The objects that an experiment states, those of its recorded programs, and last that of {@code
   * used-swap}.
   */
  public static List<ObjectSpec> withStated(Experiment experiment) {
    List<ObjectSpec> all = new ArrayList<>(experiment.objects());
    for (ProcessSpec process : experiment.processes()) {
      all.addAll(of(process));
    }
    experiment.usedSwap().ifPresent(used -> all.add(used.owner()));
    return all;
  }

  /** The mappings of a process that are shmem. */
  public static List<TraceMapping> mappings(ProcessSpec process) {
    return process.trace().stream()
        .flatMap(spec -> spec.trace().mappings().stream())
        .filter(TraceMapping::shmem)
        .toList();
  }
}
