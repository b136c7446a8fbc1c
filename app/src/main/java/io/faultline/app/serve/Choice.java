package io.faultline.app.serve;

import com.typesafe.config.ConfigFactory;
import io.faultline.app.serve.EditedTexts.Text;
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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a visitor has picked, and how they have changed its settings.
 *
 * @param command what gives this run, typed where the server was started
 * @param file null unless the command needs a file that the visitor has to save first
 * @param traits what it was made from, and then the visitor's changes, in words
 * @param version see {@link Versions}
 */
record Choice(
    ExperimentReader reader,
    Experiment experiment,
    String command,
    @Nullable Text file,
    List<String> traits,
    String version) {

  /** The experiment in the directory of a run or a recording. */
  static final String SAVED_FILE = "experiment.conf";

  Choice(ExperimentReader reader, String command) {
    this(reader, reader.read(), command, null, List.of(reader.name()), "");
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
    String named = parameters.apply("source").orElse("");
    boolean ofCell = parameters.apply("cell").isPresent();
    Text edited = !ofCell && EditedTexts.isSource(named) ? folders.edited().get(named) : null;
    String origin =
        ofCell ? parameters.apply("side").orElse("cell") : edited == null ? named : edited.path();
    Text file = ofCell ? fileOfCell(origin, result.experiment()) : edited;
    List<String> words = new ArrayList<>(List.of("faultline", "run"));
    words.add(file == null ? source(named, folders) : file.path());
    if (!ofCell) {
      result.assignments().forEach(assignment -> Collections.addAll(words, "--set", assignment));
    }
    if (!result.experiment().userClasses().isEmpty()) {
      OwnClasses.classPath().ifPresent(path -> Collections.addAll(words, "--class-path", path));
    }
    return new Choice(
        result.reader(),
        result.experiment(),
        ShellWords.line(words),
        file,
        Stream.concat(Stream.of(origin), settings.changes().stream()).toList(),
        settings.version());
  }

  /** A cell has no file of its own. The name of this one tells it from those of other cells. */
  private static Text fileOfCell(String side, Experiment experiment) {
    String word =
        side.toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceFirst("(?<=.{24}).*", "");
    return new Text(
        ("cell-" + word + "-" + experiment.sha256().substring(0, 4) + ".conf")
            .replaceAll("-+", "-"),
        experiment.render());
  }

  /** The experiment, key by key. */
  Map<String, String> keys() {
    Map<String, String> keys = new TreeMap<>();
    ConfigFactory.parseString(experiment.render())
        .entrySet()
        .forEach(
            key ->
                keys.put(
                    key.getKey().replace("\"", ""), String.valueOf(key.getValue().unwrapped())));
    return keys;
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
        .map(cell -> StoredRuns.reader(named, cell, folders))
        .orElseGet(() -> reader(source(named, folders), folders));
  }

  /** The directory of a run stands for its experiment. */
  static String source(String named, Folders folders) {
    if (!named.contains("/") || EditedTexts.isSource(named) || SuiteRows.has(named, folders)) {
      return named;
    }
    Path path = folders.path(named);
    return Files.isDirectory(path) ? folders.checked(path.resolve(SAVED_FILE)).toString() : named;
  }

  static ExperimentReader reader(String source, Folders folders) {
    if (EditedTexts.isSource(source)) {
      return EditedTexts.reader(folders.edited().get(source), folders);
    }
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
