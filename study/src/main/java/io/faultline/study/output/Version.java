package io.faultline.study.output;

import java.util.Objects;

/** The version that the jar's manifest states. */
public final class Version {

  /**
   * Goes up when an experiment has other results than it had in the last release. Who goes on with
   * a sweep or a search that was begun under another number is told so.
   */
  public static final int RESULTS = 9;

  private Version() {}

  /**
   * The notice for work that was started under another number of {@link #RESULTS}.
   *
   * @param work what is resumed, such as {@code sweep}
   * @param version that started it; empty if it is unknown
   */
  public static String resultsMayDiffer(String work, String version) {
    return "this %s was started by another version%s whose results may differ"
        .formatted(work, version.isEmpty() ? "" : " (" + version + ")");
  }

  /** The version without the program's name and the commit. */
  public static String number() {
    return Objects.requireNonNullElse(
        Version.class.getPackage().getImplementationVersion(), "unpackaged");
  }

  /**
   * The build ID that searches and sweeps store. It is the launcher's checksum of the sources, so
   * it is the same with every JDK and on every host. Without a checksum, it is the version.
   */
  public static String build() {
    String checksum = System.getProperty("faultline.build", "");
    return checksum.isEmpty() ? number() : checksum;
  }
}
