package io.faultline.config;

import io.faultline.config.hocon.BundledFiles;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commit of Linux that changed a rule, from {@code kernel-commits.tsv}.
 *
 * @param hash 12 digits; null if the commit is unknown
 * @param firstRelease of mainline Linux
 * @param releaseVerified whether a merge mail, a changelog or a kernel tree shows that release
 * @param summary one sentence on what the kernel does from then on
 * @param stableVersions the first version of each stable series that is known to have a backport
 */
public record KernelCommit(
    @Nullable String hash,
    @Nullable String title,
    @Nullable String firstRelease,
    boolean releaseVerified,
    String summary,
    List<String> stableVersions) {

  static final String FILE = "kernel-commits.tsv";

  private static final SortedMap<String, KernelCommit> ALL =
      BundledFiles.resource(FILE)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split("\t", -1))
          .collect(
              Collectors.toMap(
                  row -> row[0] + " " + row[1],
                  KernelCommit::parsed,
                  (first, repeated) -> first,
                  TreeMap::new));

  private static KernelCommit parsed(String[] row) {
    return new KernelCommit(
        known(row[2]),
        known(row[4]),
        known(row[3].replace("?", "")),
        row[3].matches("[0-9.]+"),
        row[5],
        row.length > 6 ? List.of(row[6].split(" ")) : List.of());
  }

  private static @Nullable String known(String cell) {
    return cell.equals("unknown") ? null : cell;
  }

  static Optional<KernelCommit> of(KernelRule<?> rule, Release since) {
    return Optional.ofNullable(ALL.get(rule.name() + " " + since));
  }

  /** The first stable versions with a backport of any commit. */
  static Stream<String> backports() {
    return ALL.values().stream().flatMap(commit -> commit.stableVersions.stream());
  }

  static KernelCommit unknown(String summary) {
    return new KernelCommit(null, null, null, false, summary, List.of());
  }

  /** Empty if no rule has that commit. If several have it, the first by name gives the summary. */
  public static Optional<KernelCommit> withHash(String hash) {
    return ALL.values().stream().filter(commit -> hash.equals(commit.hash)).findFirst();
  }

  /** The commit as the kernel's changelogs cite it. */
  public String cited() {
    return (hash == null ? "commit unknown" : hash) + (title == null ? "" : " (\"" + title + "\")");
  }
}
