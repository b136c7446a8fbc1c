package io.faultline.app.console;

import io.faultline.study.runs.BuildIdentity;
import io.faultline.study.runs.ResultCache;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option that turns the cache of results off. Only a command with this option has a cache. */
public final class CacheOption {

  /** The launcher sets this property to the cache's directory, if the user has one. */
  public static final String DIRECTORY = "faultline.results";

  @Option(
      names = "--no-cache",
      description = "Emulate every run, and neither read nor write the cache of results.")
  private boolean off;

  /** Opens the cache, unless the user has asked for the log of each run. */
  public ResultCache open(PrintWriter err) {
    String directory = System.getProperty(DIRECTORY, "");
    boolean isUndecodable = directory.contains("\uFFFD");
    if (off || directory.isEmpty() || isUndecodable || !Verbosity.quiet()) {
      return ResultCache.NONE;
    }
    try {
      return ResultCache.at(
          Path.of(directory), BuildIdentity.running(), Progress.listener(err)::tell);
    } catch (IOException unknownBuild) {
      return ResultCache.NONE;
    }
  }
}
