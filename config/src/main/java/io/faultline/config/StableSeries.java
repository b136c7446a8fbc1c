package io.faultline.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is known about the stable updates of each release. */
final class StableSeries {

  /** The kernels that were recorded. A plain release stands for its entry. */
  private static final List<String> RECORDED =
      List.of("6.1.195", "6.12.122", "6.16.12", "6.17.13", "6.18.15", "7.2.12", "7.3.8");

  /** The backports that a plain release is emulated without, so that its results stay the same. */
  private static final Map<Release, List<String>> GAPS =
      Map.of(
          Release.V6_1,
          List.of("081488051d28", "374f65b14819"),
          Release.V6_12,
          List.of("19999e479c2a"));

  /** The one rule that a plain release has although the rest of its commit is a gap. */
  private static final String OUTSIDE_GAPS = "mglru-protects-refaults";

  /** How far Debian's changelogs were searched for the titles in kernel-commits.tsv. */
  private static final List<String> LISTED =
      List.of(
          """
          5.2.17 5.3.15 5.4.19 5.5.17 5.6.14 5.7.17 5.8.14 5.9.15 5.10.262 5.14.16 5.15.15 5.16.18
          5.17.11 5.18.16 5.19.11 6.0.12 6.1.196 6.3.11 6.4.13 6.5.13 6.6.15 6.7.12 6.8.12 6.9.12
          6.10.12 6.11.6 6.12.123 6.13.11 6.14.6 6.15.6 6.16.3 6.17.5 6.18.3 6.19.6 7.0.3 7.1.3
          7.2.12 7.3.11
          """
              .split("\\s"));

  private StableSeries() {}

  /** 0 if the release has no recording. */
  static int recordedUpdate(Release release) {
    return update(release, RECORDED).orElse(0);
  }

  static int lastListedUpdate(Release release) {
    return update(release, LISTED).orElse(0);
  }

  static List<String> gaps(Release release) {
    return GAPS.getOrDefault(release, List.of());
  }

  /** Whether an update of a release is one of these stable versions, or follows one. */
  static boolean reaches(Release release, int update, List<String> versions) {
    return update(release, versions).filter(first -> first <= update).isPresent();
  }

  /** Whether a plain release is emulated with the backport of a rule's commit. */
  static boolean isInPlain(Release release, String rule, KernelCommit commit) {
    return reaches(release, recordedUpdate(release), commit.stableVersions())
        && (rule.equals(OUTSIDE_GAPS)
            || gaps(release).stream().noneMatch(gap -> gap.equals(commit.hash())));
  }

  /** The third number of the version that belongs to a release. */
  static Optional<Integer> update(Release release, List<String> versions) {
    String series = release + ".";
    for (String version : versions) {
      if (version.startsWith(series)) {
        return Optional.of(Integer.valueOf(version.substring(series.length())));
      }
    }
    return Optional.empty();
  }
}
