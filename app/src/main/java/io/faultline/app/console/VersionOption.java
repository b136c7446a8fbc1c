package io.faultline.app.console;

import io.faultline.study.output.Version;
import picocli.CommandLine.IVersionProvider;

/** The output of {@code --version}. The launcher names the commit, and can print the same text. */
public final class VersionOption implements IVersionProvider {

  /** Set by the launcher; empty where the sources were not under git. */
  private static final String COMMIT = "faultline.commit";

  @Override
  public String[] getVersion() {
    String commit = System.getProperty(COMMIT, "");
    return new String[] {
      "faultline " + Version.number() + (commit.isEmpty() ? "" : " (commit " + commit + ")")
    };
  }
}
