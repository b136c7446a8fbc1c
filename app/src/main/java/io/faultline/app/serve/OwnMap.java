package io.faultline.app.serve;

import static com.typesafe.config.ConfigUtil.quoteString;

import com.typesafe.config.ConfigUtil;
import io.faultline.app.serve.EditedTexts.Text;
import io.faultline.config.ExperimentReader;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the curve file of a map for which a visitor has chosen two settings and two sides. */
final class OwnMap {

  /** Begins the name of a key of the experiment, where a {@link Setting} could stand. */
  private static final String OF_KEY = "key:";

  private static final List<String> ROLES = List.of("x", "y", "sides");

  private final UnaryOperator<String> chosen;
  private final Settings settings;
  private final Limits limits;

  private OwnMap(UnaryOperator<String> chosen, ExperimentReader experiment, Limits limits) {
    this.chosen = chosen;
    this.settings = settingsOf(experiment, limits);
    this.limits = limits;
  }

  /**
   * The file needs no other but the traces, so it gives the same map wherever it is saved.
   *
   * @param chosen gives the setting of {@code x}, {@code y} and {@code sides}, their {@code
   *     .values} with commas between them, the {@code metric} and the {@code seeds}
   */
  static Text of(
      ExperimentReader experiment, UnaryOperator<String> chosen, Folders folders, Limits limits) {
    OwnMap map = new OwnMap(chosen, experiment, limits);
    if (ROLES.stream().map(chosen).distinct().count() < 3) {
      throw new Refusal(
          Refusal.WRONG, "Choose three different settings for the axes and the sides.");
    }
    if (!chosen.apply("seeds").matches("[0-9]{1,4}")) {
      throw new Refusal(Refusal.WRONG, "seeds must be a whole number below 10000");
    }
    String name = experiment.name().replaceFirst(".*/", "") + "-map.conf";
    String text =
        """
        # Draw this map with 'faultline curve', followed by the name of this file and --out DIRECTORY.
        curve {
        %s%s%s  metric = %s
          seeds = %s
          experiment {
        %s  }
        }
        """
            .formatted(
                map.axis("x").indent(2),
                map.axis("y").indent(2),
                map.sides().indent(2),
                quoteString(chosen.apply("metric")),
                chosen.apply("seeds"),
                experiment.stated().indent(4));
    return new Text(folders.placeFor(name), text);
  }

  private String axis(String role) {
    String name = chosen.apply(role);
    if (name.startsWith(OF_KEY)) {
      String key = quoteString(key(name));
      return "%s { name = %s, keys = [%s], values = %s }"
          .formatted(role, key, key, quoteString(chosen.apply(role + ".values")));
    }
    Setting setting = settings.named(name);
    return "%s {\n  name = %s\n  points = [\n%s  ]\n}"
        .formatted(role, quoteString(label(setting)), points(values(setting, role)).indent(4));
  }

  private String sides() {
    String name = chosen.apply("sides");
    List<Point> sides =
        name.startsWith(OF_KEY)
            ? typed("sides")
                .map(value -> key(name) + "=" + value)
                .map(each -> new Point(each, List.of(each)))
                .toList()
            : values(settings.named(name), "sides");
    if (sides.size() != 2 || sides.get(0).equals(sides.get(1))) {
      throw new Refusal(Refusal.WRONG, "Choose two different values for the sides.");
    }
    return "lines = [\n%s]".formatted(points(sides).indent(2));
  }

  private record Point(String name, List<String> assignments) {}

  private List<Point> values(Setting setting, String role) {
    List<String> values = typed(role).toList();
    if (values.isEmpty() || !setting.values().containsAll(values)) {
      throw new Refusal(
          Refusal.WRONG,
          "Choose values of %s among %s."
              .formatted(label(setting), String.join(", ", setting.values())));
    }
    String prefix =
        role.equals("sides") && setting.control() != Setting.Control.MENU
            ? label(setting) + " "
            : "";
    return values.stream()
        .map(
            value ->
                new Point(
                    prefix + setting.words().apply(value),
                    value.equals(setting.stated()) && !isMovedByOthers(setting, role)
                        ? List.of()
                        : setting.assignments().apply(value)))
        .toList();
  }

  private static Settings settingsOf(ExperimentReader experiment, Limits limits) {
    return new Settings(experiment, key -> Optional.empty(), limits);
  }

  /**
   * The present value of a setting needs no assignment, unless it is a default that another
   * dimension changes, as the kernel does with its rules.
   */
  private boolean isMovedByOthers(Setting setting, String role) {
    String present = setting.words().apply(setting.stated());
    return !setting.stated().equals(Setting.OWN)
        && ROLES.stream()
            .filter(other -> !other.equals(role) && isSafe(chosen.apply(other)))
            .flatMap(other -> typed(other).map(value -> assignments(chosen.apply(other), value)))
            .flatMap(assignments -> settings.result().with(assignments, limits).stream())
            .flatMap(changed -> settingsOf(changed.reader(), limits).find(setting.key()).stream())
            .anyMatch(moved -> !moved.words().apply(moved.stated()).equals(present));
  }

  /** A typed key has not passed the guards yet. These name no file and no class. */
  private static boolean isSafe(String name) {
    return !name.startsWith(OF_KEY) || List.of("kernel", "machine.memory").contains(key(name));
  }

  private List<String> assignments(String name, String value) {
    if (name.startsWith(OF_KEY)) {
      return List.of(StoredText.checked(key(name), value));
    }
    Setting setting = settings.named(name);
    return value.equals(setting.stated()) || !setting.values().contains(value)
        ? List.of()
        : setting.assignments().apply(value);
  }

  private Stream<String> typed(String role) {
    return Arrays.stream(chosen.apply(role + ".values").split(",", -1))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  private static String key(String name) {
    String key = name.substring(OF_KEY.length()).strip();
    if (key.isEmpty()) {
      throw new Refusal(Refusal.WRONG, "Type a key of the experiment, such as vm.swappiness.");
    }
    return key;
  }

  private static String label(Setting setting) {
    Setting.Caption caption = setting.caption();
    String label =
        caption.label()
            + (caption.group() == Setting.Group.CGROUP
                ? caption.heading().replaceFirst("^Cgroup", " of cgroup")
                : "");
    return label.matches("[A-Z][a-z].*")
        ? Character.toLowerCase(label.charAt(0)) + label.substring(1)
        : label;
  }

  private static String points(List<Point> points) {
    return points.stream()
        .map(
            point ->
                "{ name = %s, set = [%s] }"
                    .formatted(
                        quoteString(point.name),
                        point.assignments.stream()
                            .map(ConfigUtil::quoteString)
                            .collect(Collectors.joining(", "))))
        .collect(Collectors.joining("\n"));
  }
}
