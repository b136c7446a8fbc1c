package io.faultline.config.sweep;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;

/**
 * A key that a sweep varies.
 *
 * @param key its path in an experiment
 * @param values what it is given, in HOCON, at least one and in the order in which they were stated
 * @param names by value, for those that have one. They decide no result.
 */
public record SweepAxis(String key, List<String> values, Map<String, String> names) {

  /** Copies the collections. */
  public SweepAxis {
    values = List.copyOf(values);
    names = Map.copyOf(names);
  }

  /** An axis whose values have no names. */
  public SweepAxis(String key, List<String> values) {
    this(key, values, Map.of());
  }

  /** The name of a value, or else its {@link #plain} text. */
  public String shown(String value) {
    String name = names.get(value);
    return name == null ? plain(value) : name;
  }

  /** A value as a user wrote it: text without its quotes. */
  public static String plain(String value) {
    return value.startsWith("\"")
        ? ConfigFactory.parseString("it=" + value).getString("it")
        : value;
  }
}
