package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import io.faultline.config.hocon.NearestName;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the cause of an invalid experiment where the first error is only its consequence. */
final class LikelyMistake {

  /** The sections whose keys are names, and what each name stands for. */
  private static final Map<String, String> KINDS =
      Map.of(
          "processes",
          "process",
          "tasks",
          "task",
          "vmas",
          "VMA",
          "groups",
          "cgroup",
          "devices",
          "device",
          "swap",
          "swap area",
          "files",
          "file",
          "objects",
          "object",
          "builds",
          "build",
          "pods",
          "pod");

  /** Separates a misspelled name from the error that it has caused. */
  static final String IF_NEW = " If it is meant to be new, ";

  private LikelyMistake() {}

  /** Returns a message that names the cause, or the given one if no cause is known. */
  static String behind(String message, Config input, Config settings) {
    return unknownName(message, "", "", input.root(), settings.root()).orElse(message);
  }

  static Optional<String> otherKindOfFile(ConfigObject file) {
    if (file.containsKey("processes") || file.containsKey("builds")) {
      return Optional.empty();
    }
    if (file.containsKey("axes") || file.containsKey("experiment")) {
      return Optional.of("a sweep file, not an experiment; use 'faultline sweep'");
    }
    if (file.containsKey("workloads")) {
      return Optional.of("a suite, not an experiment; use 'faultline compare'");
    }
    return file.containsKey("curve")
        ? Optional.of("a curve file, not an experiment; use 'faultline curve'")
        : Optional.empty();
  }

  /** A setting with a misspelled name creates a new object, which then lacks its other keys. */
  private static Optional<String> unknownName(
      String message, String path, String section, ConfigObject known, ConfigObject settings) {
    for (String name : new TreeSet<>(settings.keySet())) {
      if (!(settings.get(name) instanceof ConfigObject set)) {
        continue;
      }
      String key = path + name + ".";
      String kind = KINDS.get(section);
      if (known.get(name) instanceof ConfigObject stated) {
        Optional<String> below = unknownName(message, key, kind == null ? name : "", stated, set);
        if (below.isPresent()) {
          return below;
        }
      } else if (kind != null && !known.isEmpty()) {
        Matcher lack =
            Pattern.compile("(.*): (" + Pattern.quote(key) + "\\S+ is (missing|empty).*)")
                .matcher(message);
        if (lack.lookingAt()) {
          return Optional.of(
              "%s: there is no %s %s%s%s"
                  .formatted(
                      lack.group(1),
                      kind,
                      name,
                      NearestName.similar(name, new TreeSet<>(known.keySet()))
                          .map(near -> "; did you mean " + near + "?")
                          .orElse("."),
                      IF_NEW + lack.group(2)));
        }
      }
    }
    return Optional.empty();
  }
}
