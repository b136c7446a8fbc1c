package io.faultline.config.hocon;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A setting in a file that is not emulated. */
public record SkippedSetting(Path file, int line, String name) {

  public static final Comparator<SkippedSetting> ORDER =
      Comparator.comparing(SkippedSetting::file).thenComparingInt(SkippedSetting::line);

  /** {@code sysctl -a} prints a thousand. */
  private static final int MOST_NAMED = 12;

  private static final String SKIPPED = ": skipped what is not emulated: ";

  /** The sentence for a sysctl on the command line. */
  public static String noteOfOverride(String name) {
    return "--set" + SKIPPED + name;
  }

  /** One sentence per file. In a long list, the settings about memory are named first. */
  public static List<String> notes(List<SkippedSetting> all) {
    return all.stream()
        .collect(Collectors.groupingBy(SkippedSetting::file, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(SkippedSetting::note)
        .toList();
  }

  private static String note(List<SkippedSetting> ofFile) {
    return ofFile.get(0).file()
        + SKIPPED
        + ofFile.stream()
            .sorted(Comparator.comparing(each -> !each.name().matches("vm\\..*|.*Memory.*")))
            .limit(MOST_NAMED)
            .sorted(ORDER)
            .map(each -> each.name() + " (line " + each.line() + ")")
            .collect(Collectors.joining(", "))
        + (ofFile.size() > MOST_NAMED ? " and " + (ofFile.size() - MOST_NAMED) + " more" : "");
  }
}
