package io.faultline.app.console;

import io.faultline.config.ConfigError;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that limits how many runs execute at a time. */
public final class CoresOption {

  @Option(
      names = "--cores",
      paramLabel = "N",
      description = "Number of runs to execute in parallel. Default: one per core.")
  private @Nullable Integer cores;

  /** Throws a {@link ConfigError} if the number is below 1. */
  public int count() {
    if (cores != null && cores < 1) {
      throw new ConfigError("--cores must be at least 1, not " + cores);
    }
    return cores == null ? Runtime.getRuntime().availableProcessors() : cores;
  }
}
