package io.faultline.sweep;

import org.jspecify.annotations.Nullable;

/**
 * The program that makes a run. Each component is null if it is unknown.
 *
 * @param results the number of its model
 */
public record Maker(@Nullable Integer results, @Nullable String version) {

  static final Maker UNKNOWN = new Maker(null, null);
}
