package io.faultline.protocol;

import java.time.Duration;

/**
 * The parameters of a user class, such as a readahead heuristic. Each call declares one parameter
 * with its type and default, and returns the value in effect.
 *
 * <pre>{@code
 * public Sieve(Parameters p) {
 *   chances = p.integer("chances", 1, 0, 8);
 * }
 * }</pre>
 *
 * <p>An experiment sets this parameter with the key {@code parameters.Sieve.chances}. A name is a
 * letter followed by letters, digits, {@code _} or {@code -}. Bounds are inclusive, and the default
 * must lie within them. The methods work only while the constructor runs. Faultline also calls the
 * constructor to validate an experiment, so it should do little else.
 */
public interface Parameters {

  /** Gives every parameter its default, for unit tests. */
  static Parameters defaults() {
    return new DefaultParameters();
  }

  /** A whole number. */
  default int integer(String name, int defaultValue) {
    return integer(name, defaultValue, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /** A whole number within bounds. */
  int integer(String name, int defaultValue, int min, int max);

  /** A finite number, such as {@code 0.25}. */
  default double number(String name, double defaultValue) {
    return number(name, defaultValue, -Double.MAX_VALUE, Double.MAX_VALUE);
  }

  /** A finite number within bounds. */
  double number(String name, double defaultValue, double min, double max);

  /** {@code true} or {@code false}. */
  boolean flag(String name, boolean defaultValue);

  /** A size in bytes. An experiment writes it with a unit, such as {@code 64MiB}. */
  default long size(String name, long defaultBytes) {
    return size(name, defaultBytes, 0, Long.MAX_VALUE);
  }

  /** A size in bytes within bounds. It is never negative. */
  long size(String name, long defaultBytes, long minBytes, long maxBytes);

  /** A span of virtual time. An experiment writes it with a unit, such as {@code 50ms}. */
  default Duration duration(String name, Duration defaultValue) {
    return duration(name, defaultValue, Duration.ZERO, Duration.ofNanos(Long.MAX_VALUE));
  }

  /** A span of virtual time within bounds. It is never negative. */
  Duration duration(String name, Duration defaultValue, Duration min, Duration max);

  /** A constant of an enum. An experiment writes {@code OLDEST_FIRST} as {@code oldest-first}. */
  <E extends Enum<E>> E choice(String name, E defaultValue);
}
