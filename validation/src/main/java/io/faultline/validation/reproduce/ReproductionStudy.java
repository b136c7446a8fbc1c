package io.faultline.validation.reproduce;

import io.faultline.config.ConfigError;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Json;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.Terminal;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The emulation of a published table, with its output files. */
public final class ReproductionStudy {

  public static final String JSON = "reproduce.json";
  public static final String TABLE = "reproduce.txt";
  public static final String CHART = "reproduce.svg";

  /** The default number of seeds of a table with claims. */
  public static final int SEEDS = 5;

  private static final int MOST_SEEDS = 1000;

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
   * @param scale the divisor of a {@link Scale}
   * @param seeds null for the default; only a table with claims accepts a number
   * @param out the directory for {@link #save}, which is checked before anything runs
   */
  public static ReproductionStudy run(
      String name,
      int scale,
      @Nullable Integer seeds,
      @Nullable String out,
      Runner runner,
      StudyListener listener)
      throws InterruptedException {
    Reproduction reproduction = Reproductions.named(Failures.oneLine(name));
    Scale divided = Scale.requested(scale);
    int repeats = seeds(reproduction, seeds);
    ResultDirectory directory = out == null ? null : ResultDirectory.at(out, ResultFiles.REPRODUCE);
    int total = ReproductionResult.runsOf(reproduction, divided).size() * repeats;
    long startedAt = System.nanoTime();
    TableRuns runs;
    try (StudyListener.Count count = listener.count("runs", total, runner::progress)) {
      runs = TableRuns.emulate(reproduction, divided, repeats, runner);
    }
    ReproductionResult result = ReproductionResult.of(runs, System.nanoTime() - startedAt);
    return new ReproductionStudy(reproduction, result, runs.failures(), directory);
  }

  private static int seeds(Reproduction table, @Nullable Integer requested) {
    boolean hasClaims = !Claim.of(table).isEmpty();
    if (requested == null) {
      return hasClaims ? SEEDS : 1;
    }
    if (!hasClaims) {
      throw new ConfigError(
          table.name() + " has no claims, and its seeds are fixed; leave out --seeds");
    }
    if (requested < 1 || requested > MOST_SEEDS) {
      throw new ConfigError("--seeds must be from 1 to " + MOST_SEEDS + ", not " + requested);
    }
    return requested;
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
    Optional<String> chart =
        ReproductionChart.svg(result, reproduction.chart(), reproduction.origin());
    if (chart.isPresent()) {
      files.put(CHART, chart.get());
    } else {
      listener.tell(CHART + " was not written, because Java found no fonts");
    }
    directory.write(files, listener::tell);
  }
}
