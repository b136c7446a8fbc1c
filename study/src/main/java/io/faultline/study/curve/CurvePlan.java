package io.faultline.study.curve;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.InputName;
import io.faultline.config.KernelKeys;
import io.faultline.config.Printable;
import io.faultline.config.TracePaths;
import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axis;
import io.faultline.config.grid.Axis.Value;
import io.faultline.config.hocon.Bundle;
import io.faultline.config.hocon.BundledFiles;
import io.faultline.config.hocon.SysctlNames;
import io.faultline.study.grid.AxisReader;
import io.faultline.study.grid.ValueList;
import io.faultline.study.map.MapMarks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which curve or map is drawn, as a curve file and the options state it.
 *
 * @param title empty if it is to be made from what is drawn
 * @param experiment a preset or a file, or the name of {@code inline}
 * @param inline null unless the file has the experiment itself
 * @param lines at least 1
 * @param over the x axis, and for a map also the y axis and the settings of the panels
 * @param metric what is read from each run
 * @param seeds of each point; 1 suits an experiment without randomness
 * @param marks null unless a map marks captures
 */
public record CurvePlan(
    String title,
    String experiment,
    @Nullable ExperimentReader inline,
    List<Value> lines,
    List<Axis> over,
    String metric,
    int seeds,
    @Nullable MapMarks marks) {

  /** The only line of a curve that states none. Its name is a value in curve.json and curve.csv. */
  static final Value UNCHANGED = new Value("as it is", Map.of());

  public static final String SECTION = "curve";

  /** The curves that come with the program. */
  public static final Bundle BUNDLED =
      new Bundle(
          CurvePlan.class,
          "curves",
          List.of(
              "breakdown", "random-share", "random-accesses", "random-tasks", "swap-scalability"));

  /** Copies the list; of lines with one name the second is called {@code name 2} and so on. */
  public CurvePlan {
    title = Printable.of(title);
    lines = toldApart(lines.isEmpty() ? List.of(UNCHANGED) : lines);
    over = List.copyOf(over);
    if (over.size() == 1 && over.get(0).size() < 2) {
      throw new ConfigError(
          "a curve needs at least 2 points, but " + over.get(0).name() + " has 1");
    }
  }

  private static List<Value> toldApart(List<Value> lines) {
    Set<String> names = lines.stream().map(Value::name).collect(Collectors.toSet());
    Set<String> taken = new HashSet<>();
    List<Value> apart = new ArrayList<>();
    for (Value line : lines) {
      String name = line.name();
      for (int i = 2; !taken.add(name); i++) {
        String next = line.name() + " " + i;
        name = names.contains(next) ? name : next;
      }
      apart.add(new Value(name, line.settings()));
    }
    return List.copyOf(apart);
  }

  /** Whether a text describes a curve. */
  public static boolean isCurve(String text) {
    try {
      // most files are none, and to parse one twice is much where it is large
      return text.contains(SECTION) && ConfigFactory.parseString(text).hasPath(SECTION);
    } catch (ConfigException e) {
      return false; // what is wrong with it is said by who reads it as an experiment
    }
  }

  /**
   * Reads a curve.
   *
   * @param source what messages call the text
   * @throws ConfigError if anything is wrong with it
   */
  public static CurvePlan read(String source, String text) {
    return read(source, ExperimentReader.parseText(source, text, BundledFiles.current()));
  }

  /** The same for a file, at whose directory its paths start. */
  static CurvePlan read(Path file) {
    return read(
        file, TracePaths.located(ExperimentReader.parseFile(file, BundledFiles.current()), file));
  }

  /** The same for a file that has been parsed, and whose traces have been located. */
  public static CurvePlan read(Path file, Config parsed) {
    CurvePlan plan = read(file.toString(), parsed);
    Function<String, Path> home =
        key ->
            parsed.hasPath(SECTION + "." + key)
                ? InputName.directoryOf(
                    parsed.getValue(SECTION + "." + key), InputName.directoryOf(file))
                : InputName.directoryOf(file);
    String experiment;
    try {
      experiment =
          plan.inline != null
              ? plan.experiment
              : InputName.workload(plan.experiment, home.apply("experiment"));
    } catch (ConfigError e) {
      throw new ConfigError(file + ": " + e.getMessage(), e);
    }
    List<Axis> over = new ArrayList<>();
    for (Axis axis : plan.over) {
      over.add(axis.with(located(axis.values(), home.apply(part(over.size())))));
    }
    List<Value> lines = located(plan.lines, home.apply("lines"));
    return new CurvePlan(
        plan.title, experiment, plan.inline, lines, over, plan.metric, plan.seeds, plan.marks);
  }

  /** The key under which a file states one of {@link #over}. */
  private static String part(int axis) {
    return List.of("x", "y", "panels").get(Math.min(axis, 2));
  }

  private static List<Value> located(List<Value> values, Path directory) {
    return values.stream()
        .map(at -> new Value(at.name(), at.number(), TracePaths.located(at.settings(), directory)))
        .toList();
  }

  private static CurvePlan read(String source, Config parsed) {
    try {
      Config curve = parsed.getConfig(SECTION);
      allow(
          source,
          SECTION,
          curve,
          Set.of("title", "experiment", "x", "y", "panels", "marks", "lines", "metric", "seeds"));
      require(source, SECTION, curve, "experiment", "x");
      List<Value> lines = new ArrayList<>();
      for (Config line : sections(curve, "lines")) {
        allow(source, "lines", line, Set.of("name", "set"));
        require(source, "lines", line, "name");
        lines.add(new Value(line.getString("name"), ValueList.settings(source, settings(line))));
      }
      ExperimentReader inline =
          curve.getValue("experiment") instanceof ConfigObject block
              ? ExperimentReader.block(
                  ExperimentReader.nameOf(Path.of(source)), source, block.toConfig())
              : null;
      return new CurvePlan(
          curve.hasPath("title") ? curve.getString("title") : "",
          inline == null ? curve.getString("experiment") : inline.name(),
          inline,
          lines,
          over(source, curve),
          curve.hasPath("metric") ? curve.getString("metric") : CurveRequest.USUAL_METRIC,
          curve.hasPath("seeds") ? curve.getInt("seeds") : CurveRequest.USUAL_SEEDS,
          marks(source, curve));
    } catch (ConfigException e) {
      String message = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
      throw new ConfigError(message.startsWith(source) ? message : source + ": " + message, e);
    }
  }

  private static List<String> settings(Config owner) {
    return owner.hasPath("set") ? owner.getStringList("set") : List.of();
  }

  private static void require(String source, String where, Config section, String... keys) {
    for (String key : keys) {
      if (!section.hasPath(key)) {
        throw new ConfigError(
            source
                + ": "
                + where
                + " needs the key "
                + key
                + "; 'faultline show breakdown' prints an example");
      }
    }
  }

  private static List<? extends Config> sections(Config curve, String key) {
    return curve.hasPath(key) ? curve.getConfigList(key) : List.of();
  }

  private static List<Axis> over(String source, Config curve) {
    List<Axis> over = new ArrayList<>(List.of(axis(source, "x", curve.getConfig("x"))));
    for (String key : List.of("panels", "marks")) {
      if (curve.hasPath(key) && !curve.hasPath("y")) {
        throw new ConfigError(
            source + ": only a map has " + key + "; add y { name, keys, values }");
      }
    }
    if (curve.hasPath("y")) {
      over.add(axis(source, "y", curve.getConfig("y")));
    }
    sections(curve, "panels").forEach(each -> over.add(axis(source, "panels", each)));
    return over;
  }

  private static @Nullable MapMarks marks(String source, Config curve) {
    if (!curve.hasPath("marks")) {
      return null;
    }
    allow(source, "marks", curve.getConfig("marks"), Set.of("x", "y", "captures"));
    return MapMarks.read(source, curve.getConfig("marks"));
  }

  private static Axis axis(String source, String where, Config x) {
    allow(source, where, x, Set.of("name", "keys", "values", "points", "logarithmic"));
    require(source, where, x, "name");
    if (!x.hasPath("points")) {
      require(source, where, x, "keys", "values");
    }
    Axis axis = points(source, x);
    return x.hasPath("logarithmic")
        ? AxisReader.withLogarithmic(axis, x.getBoolean("logarithmic"))
        : axis;
  }

  private static Axis points(String source, Config x) {
    String name = x.getString("name");
    if (!x.hasPath("points")) {
      return AxisReader.over(source, name, x.getStringList("keys"), values(source, x));
    }
    List<? extends Config> stated = x.getConfigList("points");
    boolean numeric = stated.stream().allMatch(point -> point.hasPath("x") || point.hasPath("y"));
    List<Value> points = new ArrayList<>();
    for (Config point : stated) {
      allow(source, "points", point, Set.of("name", "x", "y", "set"));
      String position = point.hasPath("y") ? "y" : "x";
      if (!point.hasPath(position)) {
        require(source, "points", point, "name");
      }
      points.add(
          new Value(
              point.getString(point.hasPath("name") ? "name" : position),
              numeric ? point.getDouble(position) : null,
              ValueList.settings(source, settings(point))));
    }
    return AxisReader.drawable(new Axis(name, points));
  }

  /** The values as they would be typed. A list may name them as that of a sweep does. */
  private static String values(String source, Config x) {
    if (!(x.getValue("values") instanceof ConfigList list)) {
      return x.getString("values");
    }
    List<String> values = new ArrayList<>();
    for (ConfigValue element : list) {
      if (element instanceof ConfigObject object
          && object.keySet().equals(Set.of("name", "value"))) {
        Config named = object.toConfig();
        String name = named.getString("name").replace('"', '\'');
        if (name.isBlank() || name.lines().count() > 1) {
          throw new ConfigError(source + ": the name of a value must be one line of text");
        }
        values.add("\"" + name + "\":" + typed(named.getValue("value")));
      } else {
        values.add(typed(element));
      }
    }
    return String.join(",", values);
  }

  /** A scalar keeps its text, so that the kernel 6.10 does not become 6.1. */
  private static String typed(ConfigValue value) {
    String rendered = value.render(ConfigRenderOptions.concise());
    if (value instanceof ConfigObject || value instanceof ConfigList || value.unwrapped() == null) {
      return rendered;
    }
    String text = value.atKey("it").getString("it");
    return text.matches("[\\p{L}0-9._ -]+") ? text : rendered;
  }

  private static void allow(String source, String where, Config section, Set<String> keys) {
    for (String key : new TreeSet<>(section.root().keySet())) {
      if (!keys.contains(key)) {
        throw new ConfigError(
            source
                + ": unknown key "
                + key
                + " in "
                + where
                + "; valid keys are "
                + String.join(", ", new TreeSet<>(keys)));
      }
    }
  }

  /**
   * The lines and what they are drawn over.
   *
   * @throws ConfigError if a map has one line or too many cells, or a varied key is set twice
   */
  public Axes axes() {
    if (isMap() && lines.size() < 2) {
      throw new ConfigError(
          "a map shows the ratio of two lines, so give %s twice, such as %s a:vm.page-cluster=0 %s b:vm.page-cluster=3, or list two lines in a curve file"
              .formatted(CurveRequest.LINE, CurveRequest.LINE, CurveRequest.LINE));
    }
    Axes axes =
        isMap()
            ? Axes.map(lines, over.get(0), over.get(1), over.subList(2, over.size()))
            : Axes.curve(lines, over.get(0));
    Map<String, List<Value>> parts = new LinkedHashMap<>();
    parts.put("the x axis", axes.x().values());
    if (isMap()) {
      parts.put("the y axis", axes.y().values());
      axes.further().forEach(each -> parts.put("the panels of " + each.name(), each.values()));
    }
    parts.put("the lines", axes.lines());
    refuseOverlap(parts);
    return axes;
  }

  /** One part would undo what another varies. They may agree on a constant. */
  private static void refuseOverlap(Map<String, List<Value>> parts) {
    Map<String, String> owners = new HashMap<>();
    Map<String, Set<String>> values = new HashMap<>();
    parts.forEach(
        (part, all) -> {
          for (Value value : all) {
            value
                .settings()
                .forEach(
                    (key, text) -> {
                      String same = KernelKeys.identity(SysctlNames.key(key));
                      String owner = owners.computeIfAbsent(same, first -> part);
                      Set<String> seen = values.computeIfAbsent(same, first -> new HashSet<>());
                      seen.add(text);
                      if (!owner.equals(part) && seen.size() > 1) {
                        throw new ConfigError(
                            "%s is set by both %s and %s; keep it in only one of them"
                                .formatted(Printable.of(key), owner, part));
                      }
                    });
          }
        });
  }

  /**
   * The captured programs that a map marks.
   *
   * @throws ConfigError if a capture does not exist
   */
  public List<MapMarks.Program> programs() {
    return marks == null ? List.of() : marks.programs(over.get(0), over.get(1));
  }

  public boolean isMap() {
    return over.size() > 1;
  }
}
