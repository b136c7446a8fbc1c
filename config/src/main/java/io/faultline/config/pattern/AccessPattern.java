package io.faultline.config.pattern;

/**
 * A walk through the pages of a region: {@link PatternSpec} defines it, this steps through it in
 * constant time and without allocation. Stateful, for one task alone.
 */
public interface AccessPattern {

  /** The page of the next access, 0 to P - 1, in pages from the start of the region. */
  int next();
}
