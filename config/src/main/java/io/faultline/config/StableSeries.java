package io.faultline.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is known about the stable updates of each release. */
final class StableSeries {

  /** The kernels that were recorded. */
  private static final List<String> RECORDED =
      List.of("6.1.195", "6.12.122", "6.16.12", "6.17.13", "6.18.15", "7.2.12", "7.3.8");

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

  /** The last update of each release that was recorded, was searched or has a known backport. */
  private static final Map<String, Integer> NEWEST =
      Stream.of(RECORDED.stream(), LISTED.stream(), KernelCommit.backports())
          .flatMap(versions -> versions)
          .filter(version -> !version.isEmpty())
          .collect(
              Collectors.toMap(
                  version -> version.substring(0, version.lastIndexOf('.')),
                  version -> Integer.valueOf(version.substring(version.lastIndexOf('.') + 1)),
                  Math::max));

  private StableSeries() {}

  static boolean isRecorded(Release release) {
    return update(release, RECORDED).isPresent();
  }

  /** The newest known update, which a plain release stands for; 0 if none is known. */
  static int newestUpdate(Release release) {
    return NEWEST.getOrDefault(release.release(), 0);
  }

  static int lastListedUpdate(Release release) {
    return update(release, LISTED).orElse(0);
  }

  /** Whether an update of a release is one of these stable versions, or follows one. */
  static boolean reaches(Release release, int update, List<String> versions) {
    return update(release, versions).filter(first -> first <= update).isPresent();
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
