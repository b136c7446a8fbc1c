package io.faultline.study.capture;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** How readahead served a captured thread. */
public enum Verdict {
  /** It reads in order, and readahead brings most of its pages. */
  HEALTHY,
  /** Most of its swap-ins are in no stream, so readahead cannot foresee them. */
  RANDOM,
  /** It reads in order, and a full window would bring its pages, but its windows stay small. */
  TRAPPED,
  /** It reads in order, but its pages lie apart on swap, and the kernel reads ahead by slot. */
  SCATTERED,
  /** It reads a drive in order, but {@code vm.page-cluster} is below the kernel's default. */
  CAPPED;

  /** Whether better readahead would save much of the thread's wait. */
  boolean isLoss() {
    return this != HEALTHY && this != RANDOM;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
