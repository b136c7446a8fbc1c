package io.faultline.validation.validate;

import com.fasterxml.jackson.annotation.JsonRawValue;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.study.output.Json;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRecording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A {@code validate} of one timed recording that emulates one run at a time and reports each. */
public final class StepwiseValidation {

  /**
   * The progress of a validation.
   *
   * @param done emulated runs
   * @param runs how many there will be
   * @param validation what {@code validate --format json} prints for the finished settings
   * @param notes what it prints on standard error
   */
  public record Step(int done, int runs, @JsonRawValue String validation, List<String> notes) {}

  private final List<TimedSetting> settings;
  private final List<String> notes;
  private final List<List<Experiment>> experiments;

  /**
   * Prepares the experiments.
   *
   * @param guard sees each trace that a setting names before it is read, and throws to refuse it
   * @throws ConfigError if the recording does not describe valid experiments
   */
  public StepwiseValidation(Path directory, TimedRecording recording, Consumer<Path> guard) {
    String machine = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
    settings = TimedSetting.of(directory, machine, recording);
    settings.forEach(setting -> setting.traces().forEach(guard));
    experiments = settings.stream().map(setting -> setting.experiments(null, null)).toList();
    notes = TimedSetting.uncheckedClasses(settings);
  }

  /** All that will be emulated. */
  public List<Experiment> experiments() {
    return experiments.stream().flatMap(List::stream).toList();
  }

  /**
   * Emulates the runs.
   *
   * @param progress is told before each run, on the calling thread
   */
  public Step run(Consumer<? super Step> progress) throws InterruptedException {
    Runner runner = new Runner();
    return runner.reusingRuntimes(() -> run(runner, progress));
  }

  private Step run(Runner runner, Consumer<? super Step> progress) throws InterruptedException {
    List<TimedComparison> compared = new ArrayList<>();
    for (int i = 0; i < settings.size(); i++) {
      List<TimedOutcome> outcomes = new ArrayList<>();
      for (Experiment experiment : experiments.get(i)) {
        progress.accept(step(runner, compared));
        outcomes.addAll(runner.run(List.of(experiment), TimedOutcome::emulated));
      }
      compared.add(TimedComparison.of(settings.get(i).machine(), settings.get(i).runs(), outcomes));
    }
    return step(runner, compared);
  }

  private Step step(Runner runner, List<TimedComparison> compared) {
    return new Step(
        runner.runsDone(),
        experiments().size(),
        Json.firstLine(TimedValidation.of(compared)).strip(),
        notes);
  }
}
