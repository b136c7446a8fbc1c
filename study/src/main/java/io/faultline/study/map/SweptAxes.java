package io.faultline.study.map;

import io.faultline.config.ConfigError;
import io.faultline.config.KernelKeys;
import io.faultline.config.Printable;
import io.faultline.config.grid.Axes;
import io.faultline.config.grid.Axis;
import io.faultline.config.grid.Axis.Value;
import io.faultline.config.sweep.SweepValues;
import io.faultline.study.grid.AxisReader;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.output.Failures;
import io.faultline.study.table.Along;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Arranges the axes of a table as a map. */
final class SweptAxes {

  private static final String OPTION = "--map";

  /** An axis that chooses how the kernel behaves is more likely compared than one of the load. */
  private static final Pattern POLICY =
      Pattern.compile("readahead(\\.(scope|algorithm|placement))?|kernel|(patches|rules)\\..*");

  private final Measurements table;
  private final List<Axis> axes;
  private final List<String> keys;

  SweptAxes(Measurements table) {
    this.table = table;
    this.axes = table.axes().all();
    this.keys = axes.stream().map(Axis::name).toList();
  }

  /** The runs as the cells of a map, in which all other axes are further settings. */
  Measurements arranged(String x, String y, @Nullable String along) {
    String typed = OPTION + " " + x + "," + y;
    Axis across = Along.axis(OPTION + " " + x, x, table.axes());
    Axis up = Along.axis(OPTION + " " + y, y, table.axes());
    if (across.equals(up)) {
      throw refused(typed, "both name " + up.name() + "; choose two of " + String.join(", ", keys));
    }
    List<Axis> others = new ArrayList<>(axes);
    others.removeAll(List.of(across, up));
    Along sides = Along.parse(along == null ? obvious(typed, others) : along, table.axes());
    Axis compared = axes.get(keys.indexOf(sides.axis()));
    if (!others.remove(compared)) {
      throw refused(
          typed, sides.axis() + " cannot be both an axis of the map and that of " + Along.OPTION);
    }
    Axes map =
        Axes.map(
            compared.values().stream()
                .sorted(Comparator.comparing(value -> !value.name().equals(sides.base())))
                .map(value -> line(compared, value))
                .toList(),
            dimension(Axis.words(across.name()), across),
            dimension(Axis.words(up.name()), up),
            others.stream()
                .map(axis -> dimension(Axis.shortest(axis.name(), keys), axis))
                .toList());
    return table.arranged(List.of(new WorkloadRuns(table.first().name(), sides(map))), map);
  }

  private static String obvious(String typed, List<Axis> axes) {
    List<String> others = axes.stream().filter(axis -> axis.size() > 1).map(Axis::name).toList();
    if (others.isEmpty()) {
      throw refused(
          typed,
          "a map compares the values of a third axis, but the sweep varies no other; add one such as readahead = [cluster, vma]");
    }
    List<String> likely =
        others.size() == 1 ? others : others.stream().filter(POLICY.asMatchPredicate()).toList();
    if (likely.size() != 1) {
      throw refused(
          typed,
          "add %s AXIS[=BASE] to say whose values are compared: %s"
              .formatted(Along.OPTION, String.join(" or ", others)));
    }
    return likely.get(0);
  }

  private static ConfigError refused(String typed, String why) {
    return new ConfigError(Failures.oneLine(typed + ": " + why));
  }

  /** The side of each variant. The sides of a sweep have the names of their values as settings. */
  private List<Side> sides(Axes map) {
    Map<List<String>, Value> byName = new HashMap<>();
    axes.forEach(
        axis ->
            axis.values().forEach(value -> byName.put(List.of(axis.name(), value.name()), value)));
    Map<Map<String, String>, Side> bySettings = new HashMap<>();
    for (Side side : table.first().sides()) {
      Map<String, String> settings = new HashMap<>();
      side.settings()
          .forEach(
              (key, name) ->
                  settings.putAll(
                      Objects.requireNonNull(
                              byName.get(List.of(Printable.of(key), Printable.of(name))))
                          .settings()));
      bySettings.put(settings, side);
    }
    return map.variants().stream()
        .map(
            variant ->
                bySettings.getOrDefault(variant.settings(), Side.missing(variant.settings())))
        .toList();
  }

  /** The same map, in which each dimension has the name of its key. */
  static RatioMap withKeys(RatioMap map) {
    return new RatioMap(
        map.title(),
        map.experiment(),
        map.metric(),
        map.unit(),
        map.better(),
        withKey(map.xAxis()),
        withKey(map.yAxis()),
        map.further().stream().map(SweptAxes::withKey).toList(),
        map.panels(),
        map.marks(),
        map.unfinished());
  }

  private static Axis withKey(Axis axis) {
    return new Axis(axis.values().get(0).settings().keySet().iterator().next(), axis.values());
  }

  /** Quantities are sorted, because a boundary only makes sense between neighbors. */
  private static Axis dimension(String name, Axis axis) {
    List<String> stated = SweepValues.stated(axis);
    List<Double> sizes = KernelKeys.isVersion(axis.name()) ? List.of() : AxisReader.sizes(stated);
    List<Value> all = new ArrayList<>();
    for (Value value : axis.values()) {
      all.add(
          new Value(
              readable(value.name()),
              sizes.isEmpty() ? null : sizes.get(all.size()),
              value.settings()));
    }
    all.sort(Comparator.comparingDouble(value -> Objects.requireNonNullElse(value.number(), 0.0)));
    return new Axis(name, all);
  }

  /** A side is the subject of a sentence, which a bare number or switch cannot be. */
  private Value line(Axis axis, Value value) {
    String name = value.name();
    boolean bare =
        name.equals(SweepValues.stated(value))
            && name.matches("[-+.0-9].*|true|false|on|off|yes|no|none");
    return new Value(
        bare ? Axis.shortest(axis.name(), keys) + "=" + name : readable(name), value.settings());
  }

  /** An object without a name loses its quotes. */
  private static String readable(String name) {
    return name.startsWith("{\"")
        ? name.replace("\":", "=").replace(",\"", ", ").replace("\"", "")
        : name;
  }
}
