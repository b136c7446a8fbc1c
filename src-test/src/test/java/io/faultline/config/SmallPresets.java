package io.faultline.config;

import io.faultline.config.hocon.BundledFiles;

/** The presets at a size for tests: an overlay of each lies among the resources. */
public final class SmallPresets {

  private SmallPresets() {}

  /** A preset that makes at most 200 000 accesses. */
  public static ExperimentReader of(String name) {
    return ExperimentReader.text(
        name, Presets.text(name) + BundledFiles.resource("small/" + name + ".conf"));
  }
}
