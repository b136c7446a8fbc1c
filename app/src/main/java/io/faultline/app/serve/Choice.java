package io.faultline.app.serve;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.OwnClasses;
import io.faultline.config.TraceExperiment;
import io.faultline.config.hocon.Section;
import io.faultline.study.output.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a visitor has picked, and how they have changed its settings.
 *
 * @param command what gives this run, typed where the server was started
 * @param version see {@link Versions}
 */
record Choice(ExperimentReader reader, Experiment experiment, String command, String version) {

  /** A cell of a map has no file of its own, so the page offers its experiment under this name. */
  private static final String CELL_FILE = "cell.conf";

  /** The experiment in the directory of a run or a recording. */
  static final String SAVED_FILE = "experiment.conf";

  Choice(ExperimentReader reader, String command) {
    this(reader, reader.read(), command, "");
  }

  /**
   * Reads the parameters of a request.
   *
   * @throws Refusal or {@link ConfigError}, with what is wrong
   */
  static Choice of(Function<String, Optional<String>> parameters, Folders folders, Limits limits) {
    Settings settings = settings(parameters, folders, limits);
    settings.refuseUnknownValues();
    Draft result = settings.result();
    limits.check(result.experiment());
    List<String> words = new ArrayList<>(List.of("faultline", "run"));
    if (parameters.apply("cell").isPresent()) {
      words.add(CELL_FILE);
    } else {
      words.add(source(parameters.apply("source").orElse(""), folders));
      result.assignments().forEach(assignment -> Collections.addAll(words, "--set", assignment));
    }
    if (!result.experiment().userClasses().isEmpty()) {
      OwnClasses.classPath().ifPresent(path -> Collections.addAll(words, "--class-path", path));
    }
    return new Choice(
        result.reader(), result.experiment(), ShellWords.line(words), settings.version());
  }

  /** The settings that apply to a request. A value that is not offered is ignored. */
  static Settings settings(
      Function<String, Optional<String>> parameters, Folders folders, Limits limits) {
    return new Settings(reader(parameters, folders), parameters, limits);
  }

  private static ExperimentReader reader(
      Function<String, Optional<String>> parameters, Folders folders) {
    String named = parameters.apply("source").orElse("");
    return parameters
        .apply("cell")
        .map(cell -> MapJobs.reader(named, cell, folders))
        .orElseGet(() -> reader(source(named, folders), folders));
  }

  /** The directory of a run stands for its experiment. */
  static String source(String named, Folders folders) {
    if (!named.contains("/") || SuiteRows.has(named, folders)) {
      return named;
    }
    Path path = folders.path(named);
    return Files.isDirectory(path) ? folders.checked(path.resolve(SAVED_FILE)).toString() : named;
  }

  static ExperimentReader reader(String source, Folders folders) {
    if (!source.contains("/")) {
      return preset(source);
    }
    if (SuiteRows.has(source, folders)) {
      return SuiteRows.reader(source);
    }
    return GuardedReading.reader(
        folders,
        guard -> {
          guard.accept(Path.of(source));
          return TraceExperiment.isTrace(source)
              ? ExperimentReader.of(source)
              : ExperimentReader.file(Path.of(source), guard);
        });
  }

  /** The command line's message would suggest that a file of that name was looked for. */
  private static ExperimentReader preset(String name) {
    try {
      return ExperimentReader.preset(name);
    } catch (ConfigError unknown) {
      throw new ConfigError(
          "there is no preset named "
              + Section.printable(name)
              + "; choose one from the menu, or give a file's path with a slash, such as ./my.conf",
          unknown);
    }
  }
}
