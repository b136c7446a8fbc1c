package io.faultline.config.sweep;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.hocon.Place;
import io.faultline.config.hocon.Section;
import io.faultline.config.hocon.TypingSlip;
import java.util.List;
import java.util.TreeMap;

/**
 * Refuses a number such as {@code 2.000} in a sweep or a suite. These pass on its value and not its
 * text, so the experiment's reader would see only {@code 2}.
 */
final class AmbiguousNumbers {

  private AmbiguousNumbers() {}

  /**
   * Shows such numbers to a reader, which knows the type of each key.
   *
   * @param sections the keys of the owner below which an experiment's keys are
   * @throws ConfigError if the reader finds one ambiguous
   */
  static void refuse(
      String source, ExperimentReader reader, ConfigObject owner, List<String> sections) {
    for (String section : sections) {
      if (owner.get(section) instanceof ConfigObject keys) {
        new TreeMap<>(keys).forEach((key, value) -> check(source, reader, key, value));
      }
    }
  }

  private static void check(String source, ExperimentReader reader, String key, ConfigValue value) {
    if (value instanceof ConfigObject object) {
      boolean range = SweepRange.isRange(object);
      new TreeMap<>(range ? object.withoutKey("factor") : object)
          .forEach((name, part) -> check(source, reader, range ? key : key + "." + name, part));
    } else if (value instanceof ConfigList list) {
      list.forEach(each -> check(source, reader, key, NamedValue.value(key, each)));
    } else if (TypingSlip.mayBeThousands(typed(value)) && isRefused(reader, key, typed(value))) {
      throw new ConfigError(
          "%s: %s %s"
              .formatted(
                  Place.of(value.origin()).orElse(source),
                  key,
                  TypingSlip.eitherReading(typed(value))));
    }
  }

  private static boolean isRefused(ExperimentReader reader, String key, String number) {
    try {
      reader.set(key + "=" + number).read();
      return false;
    } catch (ConfigError e) {
      return String.valueOf(e.getMessage()).contains(TypingSlip.eitherReading(number));
    }
  }

  /** A value as it was written; empty if it is no number or text. */
  static String typed(ConfigValue value) {
    ConfigValueType type = value.valueType();
    return type == ConfigValueType.NUMBER || type == ConfigValueType.STRING
        ? Section.written(value)
        : "";
  }
}
