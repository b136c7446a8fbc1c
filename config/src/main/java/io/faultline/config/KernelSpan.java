package io.faultline.config;

import io.faultline.config.hocon.Section;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Counts a range of kernels in releases, or in the stable updates of one release. */
public final class KernelSpan {

  private static final String RELEASE = "v?\\d\\.\\d{1,2}";
  private static final String UPDATE = RELEASE + "\\.\\d{1,3}";

  private KernelSpan() {}

  /**
   * Returns all versions from one to another, including both.
   *
   * @param place what messages begin with
   * @throws ConfigError if the two do not form a range
   */
  public static List<String> between(String place, String from, String to) {
    Release first = release(place, from);
    Release last = release(place, to);
    List<String> versions;
    if (from.matches(RELEASE) && to.matches(RELEASE)) {
      versions =
          Arrays.stream(Release.values())
              .filter(each -> each.since(first) && last.since(each))
              .map(Release::release)
              .toList();
    } else if (from.matches(UPDATE) && to.matches(UPDATE) && first == last) {
      versions =
          IntStream.rangeClosed(update(from), update(to)).mapToObj(n -> first + "." + n).toList();
    } else {
      throw new ConfigError(
          place
              + ": a range of kernels joins two releases, such as 6.8 and 7.1, or two updates of one"
              + " release, such as 6.12.10 and 6.12.48; list other versions one by one");
    }
    if (versions.isEmpty()) {
      throw new ConfigError(
          "%s: a range must ascend, but Linux %s is newer than %s".formatted(place, from, to));
    }
    return versions;
  }

  private static Release release(String place, String typed) {
    return Release.of(typed)
        .filter(any -> Release.taken(typed).isEmpty())
        .orElseThrow(
            () ->
                new ConfigError(
                    "%s: a range of kernels must begin and end with a release from %s, not %s"
                        .formatted(place, Release.releases(), Section.printable(typed))));
  }

  private static int update(String version) {
    return Integer.parseInt(version.substring(version.lastIndexOf('.') + 1));
  }
}
