package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.Optional;

/** Warns of a server that was made small by hand, and so has far fewer locks than the real one. */
final class LockScaleNote {

  private static final String KEY = "machine.cpu.lock-scale";
  private static final String CPUS = "machine.cpus";
  private static final int MANY_CPUS = 16;

  /** 256 MiB, a chosen threshold. */
  private static final long FEW_PAGES_PER_CPU = 65_536;

  private LockScaleNote() {}

  /** Whether these keys set the size of the machine. */
  static boolean sizesMachine(Config keys) {
    return keys.hasPath(CPUS) || keys.hasPath("machine.memory");
  }

  /** The note, if it applies. A real machine gets none, and neither does an invalid experiment. */
  static Optional<String> of(ExperimentReader reader) {
    Config keys = reader.layered();
    if (!keys.hasPath(CPUS)
        || keys.hasPath(KEY)
        || keys.hasPath(Observed.KEY)
        || reader.pasted().isPresent()) {
      return Optional.empty();
    }
    try {
      return keys.getInt(CPUS) < MANY_CPUS ? Optional.empty() : of(reader.readToFirstError());
    } catch (ConfigError | ConfigException reportedWhenRead) {
      return Optional.empty();
    }
  }

  private static Optional<String> of(Experiment experiment) {
    MachineSpec machine = experiment.machine();
    if (experiment.swapAreas().isEmpty()
        || machine.memoryPages() >= machine.cpus() * FEW_PAGES_PER_CPU) {
      return Optional.empty();
    }
    return Optional.of(
        ("%s CPUs share only %s, so swap may have too few locks; if the real machine is N times"
                + " larger, set %s = N, and otherwise set it to 1")
            .formatted(machine.cpus(), Sizes.inWords(machine.memoryPages()), KEY));
  }
}
