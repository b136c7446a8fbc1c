package io.faultline.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.faultline.config.hocon.NearestName;
import io.faultline.config.hocon.Place;
import io.faultline.config.hocon.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the key {@code parameters.CLASS.NAME}. A class declares its parameters in its constructor,
 * so the values are validated by calling it. A class without such a constructor is not initialized.
 */
final class ParameterReader {

  static final String KEY = "parameters";

  /** A value and its place. */
  private record Stated(Section section, String key, boolean overrides) {

    ConfigError error(String problem) {
      return section.error(key, problem);
    }
  }

  private final List<String> selected;
  private final SortedMap<String, SortedMap<String, Stated>> byClass = new TreeMap<>();

  private ParameterReader(List<String> selected) {
    this.selected = selected;
  }

  /**
   * All parameters of the selected classes, and of those for which a value is set.
   *
   * @param keys the object that {@code root} stands for
   * @throws ConfigError if a class or a parameter is unknown, or a value is invalid
   */
  static List<ClassParameter> read(Section root, ConfigObject keys, List<String> selected) {
    ParameterReader reader = new ParameterReader(selected);
    if (root.has(KEY)) {
      Section section = root.section(KEY);
      reader.collect(section, keys.toConfig().getObject(KEY), "");
    }
    selected.forEach(className -> reader.byClass.putIfAbsent(className, new TreeMap<>()));
    List<ClassParameter> all = new ArrayList<>();
    reader.byClass.forEach((className, stated) -> all.addAll(reader.of(root, className, stated)));
    return all;
  }

  private void collect(Section section, ConfigObject object, String prefix) {
    for (Map.Entry<String, ConfigValue> entry : new TreeMap<>(object).entrySet()) {
      String key = entry.getKey();
      if (entry.getValue() instanceof ConfigObject child) {
        collect(section.section(key), child, prefix + key + ".");
      } else if (section.has(key)) {
        boolean overrides = entry.getValue().origin().description().startsWith(Place.OVERRIDE);
        add(prefix + key, new Stated(section, key, overrides));
      }
    }
  }

  /** {@code "a.B".x} and {@code a.B.x} are different keys in HOCON, but the same parameter. */
  private void add(String path, Stated stated) {
    int dot = path.lastIndexOf('.');
    if (dot < 0 || !UserClasses.isName(path.substring(0, dot))) {
      throw stated.error("must have the form parameters.CLASS.NAME" + meantKey(path));
    }
    SortedMap<String, Stated> ofClass =
        byClass.computeIfAbsent(path.substring(0, dot), any -> new TreeMap<>());
    String name = path.substring(dot + 1);
    Stated other = ofClass.get(name);
    if (other != null && other.overrides() == stated.overrides()) {
      throw stated.error("is set twice, with and without quotes; use one spelling");
    }
    if (other == null || stated.overrides()) {
      ofClass.put(name, stated);
    }
  }

  private String meantKey(String path) {
    List<String> keys = new ArrayList<>();
    for (String className : selected) {
      keys.add(KEY + "." + className + "." + path.substring(path.lastIndexOf('.') + 1));
    }
    return selected.contains(path)
        ? "; add the name of the parameter"
        : NearestName.of(KEY + "." + path, keys).map(key -> ", such as " + key).orElse("");
  }

  private List<ClassParameter> of(
      Section root, String className, SortedMap<String, Stated> stated) {
    Optional<Stated> first = stated.values().stream().findFirst();
    if (first.isEmpty() && !UserClasses.declaresParameters(className)) {
      return List.of(); // the machine reports a class that is missing or cannot be used
    }
    List<ClassParameter> declared;
    try {
      declared = UserClasses.parameters(className, values(stated), selected);
    } catch (IllegalArgumentException e) {
      String problem = String.valueOf(e.getMessage());
      ConfigError placed =
          first
              .map(each -> each.error("cannot be set: " + problem))
              .orElseGet(() -> root.errorAt(problem));
      throw new ConfigError(String.valueOf(placed.getMessage()), e);
    }
    List<String> names = declared.stream().map(ClassParameter::name).toList();
    String known = names.isEmpty() ? "none" : String.join(", ", names);
    stated.forEach(
        (name, value) -> {
          if (!names.contains(name)) {
            value
                .section()
                .reject(
                    value.key(),
                    "is not a parameter; "
                        + className
                        + " declares "
                        + known
                        + Section.meant(name, names));
          }
        });
    return declared;
  }

  private static ParameterDeclarations.Values values(SortedMap<String, Stated> stated) {
    return new ParameterDeclarations.Values() {
      @Override
      public Optional<String> text(String name, String accepted) {
        return Optional.ofNullable(stated.get(name))
            .map(each -> each.section().text(each.key(), accepted));
      }

      @Override
      public void refuseAmbiguous(String name, String accepted) {
        Stated value = Objects.requireNonNull(stated.get(name));
        value.section().quantity(value.key(), accepted);
      }

      @Override
      public ConfigError invalid(String name, String accepted, String advice) {
        Stated value = Objects.requireNonNull(stated.get(name));
        return value.error(
            "must be " + accepted + ", not " + value.section().shown(value.key()) + advice);
      }
    };
  }
}
