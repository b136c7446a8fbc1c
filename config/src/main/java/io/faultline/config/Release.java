package io.faultline.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A plain Linux release. It has the backports of its newest known update. {@link KernelRule} has
 * the rules that differ between releases.
 */
public enum Release implements Kernel {
  V3_6,
  V3_7,
  V3_8,
  V3_9,
  V3_10,
  V3_11,
  V3_12,
  V3_13,
  V3_14,
  V3_15,
  V3_16,
  V3_17,
  V3_18,
  V3_19,
  V4_0,
  V4_1,
  V4_2,
  V4_3,
  V4_4,
  V4_5,
  V4_6,
  V4_7,
  V4_8,
  V4_9,
  V4_10,
  V4_11,
  V4_12,
  V4_13,
  V4_14,
  V4_15,
  V4_16,
  V4_17,
  V4_18,
  V4_19,
  V4_20,
  V5_0,
  V5_1,
  V5_2,
  V5_3,
  V5_4,
  V5_5,
  V5_6,
  V5_7,
  V5_8,
  V5_9,
  V5_10,
  V5_11,
  V5_12,
  V5_13,
  V5_14,
  V5_15,
  V5_16,
  V5_17,
  V5_18,
  V5_19,
  V6_0,
  V6_1,
  V6_2,
  V6_3,
  V6_4,
  V6_5,
  V6_6,
  V6_7,
  V6_8,
  V6_9,
  V6_10,
  V6_11,
  V6_12,
  V6_13,
  V6_14,
  V6_15,
  V6_16,
  V6_17,
  V6_18,
  V6_19,
  V7_0,
  V7_1,
  V7_2,
  V7_3,
  V7_4;

  private static final Pattern RELEASE = Pattern.compile("v?([3-9])\\.([0-9]{1,2})(?:[^0-9].*)?");

  private static final List<Release> ALL = List.of(values());

  private final int major = Integer.parseInt(name().substring(1, 2));
  private final int minor = Integer.parseInt(name().substring(3));

  @Override
  public Release base() {
    return this;
  }

  @Override
  public Map<KernelRule<?>, Object> overrides() {
    return Map.of();
  }

  @Override
  public String release() {
    return major + "." + minor;
  }

  /** Whether the emulation has been compared with a recording of this release. */
  public boolean isRecorded() {
    return StableSeries.isRecorded(this);
  }

  /** Whether it is newer than the releases whose recorded times the emulation matches best. */
  public boolean hasLessReliableTimes() {
    return since(V6_13);
  }

  /**
   * Parses a version. A release that is too new gives the newest one.
   *
   * @param release such as {@code 6.1}, {@code v5.10} or {@code 6.1.0-58-amd64}
   * @return empty if the text is not a version, or is older than all releases
   */
  public static Optional<Release> of(String release) {
    Matcher matcher = RELEASE.matcher(release);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    int major = Integer.parseInt(matcher.group(1));
    int minor = Integer.parseInt(matcher.group(2));
    if (ALL.get(0).since(major, minor + 1)) {
      return Optional.empty();
    }
    // A number beyond its series means the next series, as 6.20 became 7.0.
    for (Release kernel : ALL) {
      if (kernel.since(major, minor)) {
        return Optional.of(kernel);
      }
    }
    return Optional.of(newest());
  }

  /** The release before this one, which must not be the oldest. */
  public Release previous() {
    return ALL.get(ordinal() - 1);
  }

  public static Release newest() {
    return ALL.get(ALL.size() - 1);
  }

  /** The note for a version that is too new or was never released; empty for any other. */
  public static Optional<String> taken(String release) {
    return of(release)
        .filter(kernel -> !RELEASE.matcher(release).replaceFirst("$1.$2").equals(kernel.release()))
        .map(
            kernel ->
                "kernel "
                    + release
                    + " is emulated as "
                    + kernel
                    + (kernel == newest() ? ", the newest version that Faultline knows" : ""));
  }

  /**
   * Like {@link #of}, for a version that must be valid.
   *
   * @throws ConfigError if it is not
   */
  public static Release named(String release) {
    return of(release)
        .orElseThrow(
            () ->
                new ConfigError(
                    (release.isBlank()
                            ? "the kernel version is missing"
                            : "unknown kernel version " + release)
                        + "\nthe emulated kernel versions are "
                        + releases()));
  }

  /** The range of releases, for a message. */
  public static String releases() {
    return ALL.get(0) + " to " + newest();
  }

  @Override
  public String toString() {
    return release();
  }

  @Override
  public boolean since(int otherMajor, int otherMinor) {
    return major > otherMajor || (major == otherMajor && minor >= otherMinor);
  }

  @Override
  public boolean since(Release other) {
    return compareTo(other) >= 0;
  }
}
