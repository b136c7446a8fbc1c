package io.faultline.config;

import com.typesafe.config.ConfigObject;
import io.faultline.config.hocon.BundledFiles;
import java.io.File;
import java.util.List;

/** The suites that ship inside the jar. */
public final class Suites {

  private static final String OF_CAPTURES = "servers";
  private static final List<String> NAMES = List.of("standard", "contention", OF_CAPTURES);

  private Suites() {}

  /** All names. */
  public static List<String> names() {
    return NAMES;
  }

  /** Whether a bundled suite has this name. */
  public static boolean isBundled(String typed) {
    return NAMES.contains(typed);
  }

  /** Whether {@code SUITE/NAME} is a row of a bundled suite. */
  public static boolean hasRow(String typed) {
    String[] parts = typed.split("/", 2);
    return parts.length == 2 && isBundled(parts[0]) && rowNames(parts[0]).contains(parts[1]);
  }

  /** Whether an argument means the bundled captures, or one of them. */
  public static boolean namesCaptures(String typed) {
    return (typed + "/").startsWith(OF_CAPTURES + "/")
        && (isBundled(typed) || !new File(typed).isFile() || hasRow(typed));
  }

  /** What a suite covers, in one sentence: the comment that it begins with. */
  public static String description(String name) {
    return text(name).lines().findFirst().orElse("").replaceFirst("^#\\s*", "");
  }

  /** One of {@link #names} as it is written, with its comments. */
  public static String text(String name) {
    return BundledFiles.resource(path(name));
  }

  /** The names of the rows of a bundled suite, none of which is read. */
  private static List<String> rowNames(String suite) {
    return ExperimentReader.parseText("suite " + suite, text(suite), BundledFiles.current())
        .getList("workloads")
        .stream()
        .map(
            row ->
                row instanceof ConfigObject object
                    ? object
                        .toConfig()
                        .getString(object.containsKey("name") ? "name" : "experiment")
                    : String.valueOf(row.unwrapped()))
        .toList();
  }

  /** Where a suite is among the bundled files. */
  public static String path(String name) {
    return "suites/" + name + ".conf";
  }
}
