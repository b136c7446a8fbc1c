package io.faultline.app.serve;

import io.faultline.app.console.ShellWords;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.TraceExperiment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a visitor has picked, and where they have moved the sliders.
 *
 * @param command what gives this run, typed where the server was started
 */
record Choice(Experiment experiment, String command) {

  /**
   * Reads the parameters of a request.
   *
   * @throws Refusal or {@link ConfigError}, with what is wrong
   */
  static Choice of(Function<String, Optional<String>> parameters, Folders folders, Limits limits) {
    String source = source(parameters.apply("source").orElse(""), folders);
    ExperimentReader reader = reader(source, folders);
    Experiment stated = reader.read();
    List<String> words = new ArrayList<>(List.of("faultline", "run", source));
    for (Slider slider : Slider.values()) {
      Slider.Shown shown = slider.shown(stated);
      String value = parameters.apply(slider.key()).orElse(shown.stated());
      if (!shown.values().contains(value)) {
        throw new Refusal(
            Refusal.WRONG, slider.key() + " must be one of " + String.join(", ", shown.values()));
      }
      if (!value.equals(shown.stated())) {
        for (String setting : slider.settings(value, reader)) {
          reader = reader.set(setting);
          Collections.addAll(words, "--set", setting);
        }
      }
    }
    Experiment experiment = reader.read();
    limits.check(experiment);
    return new Choice(experiment, ShellWords.line(words));
  }

  /** The sliders of a source, as it is stated. */
  static List<Slider.Shown> sliders(String source, Folders folders) {
    Experiment stated = reader(source(source, folders), folders).read();
    return Arrays.stream(Slider.values()).map(slider -> slider.shown(stated)).toList();
  }

  /** The directory of a run stands for its experiment. */
  private static String source(String named, Folders folders) {
    if (!named.contains("/")) {
      return named;
    }
    Path path = folders.path(named);
    return Files.isDirectory(path)
        ? folders.checked(path.resolve("experiment.conf")).toString()
        : named;
  }

  private static ExperimentReader reader(String source, Folders folders) {
    if (!source.contains("/")) {
      return ExperimentReader.preset(source);
    }
    return TraceExperiment.isTrace(source)
        ? ExperimentReader.of(source)
        : ExperimentReader.file(Path.of(source), folders::guard);
  }
}
