package io.faultline.app.console;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/** The version that the jar's manifest states, and the commit that the launcher names. */
public final class Version implements IVersionProvider {

  /**
   * Goes up when an experiment has other results than it had in the last release. Who goes on with
   * a sweep that was begun under another number is told so.
   */
  public static final int RESULTS = 3;

  /** Set by the launcher; empty where the sources were not under git. */
  private static final String COMMIT = "faultline.commit";

  @Override
  public String[] getVersion() {
    String commit = System.getProperty(COMMIT, "");
    return new String[] {
      "faultline " + number() + (commit.isEmpty() ? "" : " (commit " + commit + ")")
    };
  }

  /** The version without the program's name and the commit. */
  public static String number() {
    return Objects.requireNonNullElse(
        Version.class.getPackage().getImplementationVersion(), "unpackaged");
  }
}
