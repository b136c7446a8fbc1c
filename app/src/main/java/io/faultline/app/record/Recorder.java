package io.faultline.app.record;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs settings of one experiment on a real kernel in QEMU. */
public final class Recorder {

  /** How long a guest may take for one run, unless the caller says otherwise. */
  public static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * A recorder.
   *
   * @param kernel a version, a kernel directory or a bzImage; null for the experiment's version
   * @param timeout for each run
   * @param notes receives progress and what cannot be enacted, one sentence at a time
   */
  public Recorder(@Nullable String kernel, Duration timeout, Consumer<String> notes) {}

  /**
   * Records each setting with each seed.
   *
   * @param settings as for {@link Setting}; the empty one is the baseline
   * @throws ConfigError if the experiment cannot be enacted, or a program is missing
   */
  public TimedRecording record(
      ExperimentReader experiment, List<String> settings, List<Long> seeds) {
    if (!settings.isEmpty()) {
      throw new ConfigError("this build cannot boot a guest");
    }
    return new TimedRecording(experiment, List.of(), "");
  }
}
