package io.faultline.app.console;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/** The version that the jar's manifest states. */
public final class Version implements IVersionProvider {

  /**
   * Goes up when an experiment has other results than it had in the last release. Who goes on with
   * a sweep that was begun under another number is told so.
   */
  public static final int RESULTS = 2;

  @Override
  public String[] getVersion() {
    return new String[] {"faultline " + number()};
  }

  /** The version without the program's name. */
  public static String number() {
    return Objects.requireNonNullElse(
        Version.class.getPackage().getImplementationVersion(), "unpackaged");
  }
}
