package io.faultline.validation.reproduce;

import io.faultline.study.output.Failures;
import io.faultline.study.output.Json;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.Terminal;
import io.faultline.study.runs.Results;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The emulation of a published table, with its output files. */
public final class ReproductionStudy {

  public static final String JSON = "reproduce.json";
  public static final String TABLE = "reproduce.txt";
  public static final String CHART = "reproduce.svg";

  private final Reproduction reproduction;
  private final ReproductionResult result;
  private final List<String> failures;
  private final @Nullable ResultDirectory directory;

  private ReproductionStudy(
      Reproduction reproduction,
      ReproductionResult result,
      List<String> failures,
      @Nullable ResultDirectory directory) {
    this.reproduction = reproduction;
    this.result = result;
    this.failures = failures;
    this.directory = directory;
  }

  /**
   * Emulates every run of the named table.
   *
   * @param scale the divisor of all page counts
   * @param out the directory for {@link #save}, which is checked before anything runs
   */
  public static ReproductionStudy run(
      String name, int scale, @Nullable String out, int cores, StudyListener listener)
      throws InterruptedException {
    Reproduction reproduction = Reproductions.named(Failures.oneLine(name));
    Scale divided = Scale.requested(scale);
    ResultDirectory directory = out == null ? null : ResultDirectory.at(out, ResultFiles.REPRODUCE);
    Set<Run> runs = ReproductionResult.runsOf(reproduction, divided);
    Runner runner = Runner.within(cores);
    long startedAt = System.nanoTime();
    Results<Run, RunResult> outcomes;
    try (StudyListener.Count count = listener.count("runs", runs.size(), runner::runsDone)) {
      outcomes = Run.emulate(runs, divided, runner);
    }
    ReproductionResult result =
        ReproductionResult.of(reproduction, divided, outcomes, System.nanoTime() - startedAt);
    return new ReproductionStudy(reproduction, result, failuresOf(outcomes), directory);
  }

  public ReproductionResult result() {
    return result;
  }

  public String render(Terminal terminal) {
    return new ReproductionTables(reproduction, result).render(terminal);
  }

  /** One line for each run that failed. */
  public List<String> failures() {
    return failures;
  }

  /** Writes the files, if there is an output directory. */
  public void save(StudyListener listener) {
    if (directory == null) {
      return;
    }
    Map<String, String> files = new LinkedHashMap<>();
    files.put(JSON, Json.text(result));
    files.put(TABLE, render(Terminal.UNBOUNDED));
    Optional<String> chart = ReproductionChart.svg(result, reproduction.chart());
    if (chart.isPresent()) {
      files.put(CHART, chart.get());
    } else {
      listener.tell(CHART + " was not written, because Java found no fonts");
    }
    directory.write(files, listener::tell);
  }

  private static List<String> failuresOf(Results<Run, RunResult> outcomes) {
    List<String> failures = new ArrayList<>();
    for (Run run : outcomes.cases().keySet()) {
      RunResult result = outcomes.only(run);
      if (!result.isValid() || result.report().isEmpty()) {
        failures.add("the run " + run + " failed: " + result.problem());
      }
    }
    return List.copyOf(failures);
  }
}
