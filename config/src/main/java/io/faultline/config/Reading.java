package io.faultline.config;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * One look at a machine or a cgroup, such as the output of free or a row of vmstat.
 *
 * @param cgroup {@link #MACHINE}, or a path as in /proc/PID/cgroup. If the path is not known, it is
 *     the name of a unit, of a Compose service, or POD/CONTAINER.
 * @param values only what was read or follows from it, and never a guess
 */
public record Reading(String cgroup, Map<Gauge, Double> values) {
  public static final String MACHINE = "";

  /** Copies the values. */
  public Reading {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  /** A reading without any figure yet. */
  public static Reading of(String cgroup) {
    return new Reading(cgroup, Map.of());
  }

  public Reading with(Gauge gauge, double value) {
    Map<Gauge, Double> more = new TreeMap<>(values);
    more.put(gauge, value);
    return new Reading(cgroup, more);
  }

  /** The available memory of a machine. Without MemAvailable, it follows from the other sizes. */
  public OptionalDouble available() {
    if (values.containsKey(Gauge.AVAILABLE) || !values.containsKey(Gauge.TOTAL)) {
      return get(Gauge.AVAILABLE);
    } else if (values.containsKey(Gauge.USED)) {
      return OptionalDouble.of(
          Math.max(0, get(Gauge.TOTAL).orElseThrow() - get(Gauge.USED).orElseThrow()));
    }
    return get(Gauge.FREE).isPresent() && get(Gauge.CACHE).isPresent()
        ? OptionalDouble.of(get(Gauge.FREE).orElseThrow() + get(Gauge.CACHE).orElseThrow())
        : OptionalDouble.empty();
  }

  public OptionalDouble get(Gauge gauge) {
    Double value = values.get(gauge);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }
}
