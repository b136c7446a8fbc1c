package io.faultline.app.record;

import io.faultline.app.console.CsvFile;
import io.faultline.app.console.CsvText;
import io.faultline.app.console.ResultDirectory;
import io.faultline.app.record.TimedRun.Mode;
import io.faultline.app.record.TimedRun.ProcessTime;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Kernel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The runs of one experiment on real kernels, as {@code faultline record} stores them in a
 * directory. docs/record-your-own.md describes the files.
 *
 * @param experiment the baseline, without the defaults
 * @param console what the guests printed; empty in a recording that was read from a directory
 */
public record TimedRecording(ExperimentReader experiment, List<TimedRun> runs, String console) {

  /** The table of runs, which marks a directory as a recording of this kind. */
  public static final String RUNS = "timed.csv";

  private static final String EXPERIMENT = "experiment.conf";
  private static final String PROCESSES = "processes.csv";
  private static final String CONSOLE = "console.log";

  /** The names of all files of a recording. */
  static final List<String> FILES = List.of(RUNS, PROCESSES, EXPERIMENT, CONSOLE);

  private static final int FORMAT = 1;
  private static final List<String> RUN_COLUMNS =
      TimedRun.words("format run_id setting seed kernel mode dilation caveats");
  private static final List<String> PROCESS_COLUMNS =
      TimedRun.words("run_id process elapsed_ns cpu_ns major_faults killed");

  /** Copies the list. */
  public TimedRecording {
    runs = List.copyOf(runs);
  }

  /** Whether a directory holds such a recording. */
  public static boolean isIn(Path directory) {
    return Files.exists(directory.resolve(RUNS));
  }

  /** What a run enacted: the baseline with the run's setting, seed and kernel version. */
  public ExperimentReader reader(TimedRun run) {
    return Setting.apply(experiment, run.setting())
        .seed(run.seed())
        .set("kernel=\"" + Kernel.named(run.kernel()).release() + "\"");
  }

  /** As {@link #reader}, read and checked. */
  public Experiment experiment(TimedRun run) {
    return reader(run).read();
  }

  /** The runs by their setting, in the order in which they were recorded. */
  public Map<String, List<TimedRun>> bySetting() {
    Map<String, List<TimedRun>> settings = new LinkedHashMap<>();
    runs.forEach(run -> settings.computeIfAbsent(run.setting(), key -> new ArrayList<>()).add(run));
    return settings;
  }

  /**
   * Reads a directory.
   *
   * @throws ConfigError if a file is missing or wrong
   */
  public static TimedRecording read(Path directory) {
    CsvFile table = new CsvFile(directory.resolve(RUNS));
    if (table.has(List.of("format"))) {
      table.forEach(List.of("format"), TimedRecording::checkFormat);
    }
    Map<String, List<ProcessTime>> processes = new HashMap<>();
    new CsvFile(directory.resolve(PROCESSES))
        .forEach(PROCESS_COLUMNS, row -> addProcess(row, processes));
    List<TimedRun> runs = new ArrayList<>();
    table.forEach(RUN_COLUMNS, row -> runs.add(run(row, processes)));
    if (runs.isEmpty()) {
      throw new ConfigError(directory.resolve(RUNS) + " has no runs");
    }
    return new TimedRecording(ExperimentReader.file(directory.resolve(EXPERIMENT)), runs, "");
  }

  /** Comes first, because another format may have other files and columns. */
  private static void checkFormat(CsvFile.Row row) {
    if (row.number("format") != FORMAT) {
      throw row.wrong("format", FORMAT + " in this version of Faultline");
    }
  }

  private static void addProcess(CsvFile.Row row, Map<String, List<ProcessTime>> byRun) {
    List<ProcessTime> ofRun = byRun.computeIfAbsent(row.text("run_id"), id -> new ArrayList<>());
    String name = row.text("process");
    if (name.isEmpty() || ofRun.stream().anyMatch(other -> other.name().equals(name))) {
      throw row.wrong("process", "a name that is unique within its run");
    }
    ofRun.add(
        new ProcessTime(
            name,
            row.number("elapsed_ns"),
            row.number("cpu_ns"),
            row.number("major_faults"),
            row.flag("killed", "true", "false")));
  }

  private static TimedRun run(CsvFile.Row row, Map<String, List<ProcessTime>> unclaimed) {
    List<ProcessTime> processes = unclaimed.remove(row.text("run_id"));
    if (processes == null) {
      throw row.wrong("run_id", "unique and listed in " + PROCESSES);
    }
    Map<String, Long> counters = new HashMap<>();
    for (String name : TimedRun.COUNTERS) {
      counters.put(name, row.text(name).isEmpty() ? 0 : row.number(name));
    }
    return new TimedRun(
        row.text("run_id"),
        row.text("setting"),
        seed(row),
        row.text("kernel"),
        row.flag("mode", Mode.ONE.word(), Mode.ASIDE.word()) ? Mode.ONE : Mode.ASIDE,
        row.integer("dilation"),
        TimedRun.words(row.text("caveats")),
        counters,
        processes);
  }

  private static long seed(CsvFile.Row row) {
    try {
      return Long.parseLong(row.text("seed"));
    } catch (NumberFormatException e) {
      return row.number("seed"); // accepts 1.0, and explains anything else
    }
  }

  /** Writes all files or none. */
  public void write(ResultDirectory directory) {
    CsvText timed =
        new CsvText().row(Stream.concat(RUN_COLUMNS.stream(), TimedRun.COUNTERS.stream()).toList());
    CsvText processes = new CsvText().row(PROCESS_COLUMNS);
    for (TimedRun run : runs) {
      List<Object> cells =
          new ArrayList<>(List.of(FORMAT, run.id(), run.setting(), run.seed(), run.kernel()));
      cells.addAll(List.of(run.mode().word(), run.dilation(), String.join(" ", run.caveats())));
      TimedRun.COUNTERS.forEach(name -> cells.add(run.counter(name)));
      timed.row(cells);
      for (ProcessTime p : run.processes()) {
        processes.row(
            List.of(
                run.id(), p.name(), p.elapsedNanos(), p.cpuNanos(), p.majorFaults(), p.killed()));
      }
    }
    Map<String, String> files = new LinkedHashMap<>();
    files.put(EXPERIMENT, experiment.stated());
    files.put(PROCESSES, processes.render());
    if (!console.isEmpty()) {
      files.put(CONSOLE, console);
    }
    files.put(RUNS, timed.render());
    directory.write(files);
  }
}
