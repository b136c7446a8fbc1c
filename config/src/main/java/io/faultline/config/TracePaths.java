package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Applies the rule of {@link InputName} to the traces that a file names, wherever it does so. */
public final class TracePaths {

  /** An axis may give its value a name, and then has it under the key {@code value}. */
  private static final Pattern KEY =
      Pattern.compile("(.*\\.)?processes\\.(value\\.)?[^.]+\\.(value\\.)?trace(\\.value)?");

  private TracePaths() {}

  /** A resolved experiment, sweep or suite whose paths of traces start at the current directory. */
  public static Config located(Config parsed, Path file) {
    return ((ConfigObject) located("", parsed.root(), InputName.directoryOf(file))).toConfig();
  }

  /** The same for settings, whose values are in HOCON. */
  public static Map<String, String> located(Map<String, String> settings, Path directory) {
    Map<String, String> located = new LinkedHashMap<>(settings);
    located.replaceAll(
        (key, value) -> {
          String stated = value.replaceFirst("^\"(.*)\"$", "$1");
          String path = KEY.matcher(key).matches() ? path(stated, directory) : stated;
          return path.equals(stated) ? value : ConfigUtil.quoteString(path);
        });
    return located;
  }

  private static ConfigValue located(String key, ConfigValue value, Path directory) {
    if (value instanceof ConfigObject object) {
      ConfigObject located = object;
      for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
        ConfigValue child = located(key + "." + entry.getKey(), entry.getValue(), directory);
        if (!child.equals(entry.getValue())) {
          located = located.withValue(entry.getKey(), child);
        }
      }
      return located;
    } else if (value instanceof ConfigList list) {
      List<ConfigValue> all = list.stream().map(each -> located(key, each, directory)).toList();
      return all.equals(List.copyOf(list))
          ? list
          : ConfigValueFactory.fromIterable(all).withOrigin(list.origin());
    } else if (value.unwrapped() instanceof String stated && KEY.matcher(key).matches()) {
      return ConfigValueFactory.fromAnyRef(path(stated, InputName.directoryOf(value, directory)))
          .withOrigin(value.origin());
    }
    return value;
  }

  private static String path(String stated, Path directory) {
    return TraceReader.isPath(stated) ? directory.resolve(stated).toString() : stated;
  }
}
