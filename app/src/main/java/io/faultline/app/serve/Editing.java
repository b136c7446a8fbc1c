package io.faultline.app.serve;

import io.faultline.app.serve.EditedTexts.Text;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.hocon.HoconFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the page's editor a text to start from, and checks what comes back. */
record Editing(Folders folders, Limits limits) {

  /**
   * A valid text.
   *
   * @param kind {@code edited} for an experiment, and {@link ServedCurve#KIND} for a curve
   * @param path see {@link Text#path}
   * @param text as the server reads it, which the page must send if it is asked again
   */
  record Accepted(String kind, String source, String path, String text) {}

  /** Keeps a text, or throws what a file with that text would. */
  Accepted accept(Text sent) {
    Text text = EditedTexts.admitted(sent, folders);
    ExperimentReader reader = EditedTexts.reader(text, folders);
    boolean isCurve = ServedCurve.isIn(reader);
    if (isCurve) {
      ServedCurve.of(Path.of(text.path()), reader, true, folders).check();
    } else {
      limits.check(reader.read());
    }
    return new Accepted(
        isCurve ? ServedCurve.KIND : "edited",
        folders.edited().keep(text),
        text.path(),
        text.text());
  }

  /** The text of a run. It keeps the comments and the layout of its source wherever it can. */
  Text textOf(Function<String, Optional<String>> parameters) {
    String named = parameters.apply("source").orElse("");
    Optional<Text> own = parameters.apply("cell").isPresent() ? Optional.empty() : written(named);
    Draft draft;
    try {
      draft = Choice.settings(parameters, folders, limits).result();
    } catch (ConfigError | Refusal invalid) {
      return own.orElseThrow(() -> invalid); // The editor is where it gets corrected.
    }
    String path =
        own.map(Text::path).orElseGet(() -> folders.placeFor(edited(draft.reader().name())));
    return Stream.of(
            own.map(text -> extended(text.text(), draft.assignments())).stream(),
            Stream.of(draft.reader().stated()))
        .flatMap(texts -> texts)
        .map(text -> new Text(path, text))
        .filter(text -> gives(draft.experiment(), text))
        .findFirst()
        .orElseGet(() -> new Text(path, draft.experiment().render()));
  }

  private Optional<Text> written(String source) {
    if (EditedTexts.isSource(source)) {
      return Optional.of(folders.edited().get(source));
    } else if (Presets.names().contains(source) || Presets.QUESTIONS.contains(source)) {
      return Optional.of(new Text(folders.placeFor(edited(source)), Presets.text(source)));
    } else if (!HoconFile.hasExtension(source)) {
      return Optional.empty();
    }
    Path file = folders.path(source);
    return Optional.of(file)
        .filter(GuardedReading::isInput)
        .map(ExperimentReader::textOf)
        .map(
            text ->
                new Text(
                    file.resolveSibling(edited(ExperimentReader.nameOf(file))).toString(), text));
  }

  /** A download must not have the name of the file that it was made from. */
  private static String edited(String name) {
    return name.replaceFirst(".*/", "").replaceFirst("-edited$", "") + "-edited.conf";
  }

  private static String extended(String text, List<String> assignments) {
    return assignments.isEmpty()
        ? text
        : assignments.stream()
            .map(assignment -> assignment.replaceFirst("=", " = ") + "\n")
            .collect(Collectors.joining("", text.stripTrailing() + "\n\n", ""));
  }

  /** A line of a file does not always override the earlier ones as {@code --set} does. */
  private boolean gives(Experiment wanted, Text text) {
    try {
      return EditedTexts.reader(text, folders).read().sha256().equals(wanted.sha256());
    } catch (ConfigError | Refusal other) {
      return false;
    }
  }
}
