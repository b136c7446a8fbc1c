package io.faultline.sweep;

import org.jspecify.annotations.Nullable;

/**
 * The program that makes a run. Each component is null if it is unknown.
 *
 * @param results the number of its model
 * @param build its build ID
 */
public record Maker(@Nullable Integer results, @Nullable String version, @Nullable String build) {

  static final Maker UNKNOWN = new Maker(null, null, null);

  /** Whether it is a release that added runs to those of another build. */
  public boolean mixedBuilds() {
    return version == null || version.matches("0\\.[0-6]\\..*");
  }
}
