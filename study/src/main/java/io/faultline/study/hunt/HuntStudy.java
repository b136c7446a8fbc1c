package io.faultline.study.hunt;

import io.faultline.study.bisect.BisectStudy;
import io.faultline.study.bisect.KernelChoice;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import io.faultline.study.search.Search;
import io.faultline.study.search.SearchLog;
import io.faultline.study.search.SearchStudy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Searches for regressions between two kernels, or resumes that search from its directory. */
public final class HuntStudy {

  /**
   * What the user has typed.
   *
   * @param common assignments for every workload
   * @param metric null for time, kills and pressure
   */
  public record Question(
      Search.Settings length,
      String good,
      String bad,
      List<String> common,
      @Nullable String metric) {}

  private final HuntSettings settings;
  private final KernelRange range;
  private final Runner runner;
  private final Budgets budgets;
  private final StudyListener listener;

  /** Throws a {@code ConfigError} if the question is invalid. */
  public HuntStudy(Question question, int cores, ResultCache cache, StudyListener listener) {
    this(question, cores, cache, listener, Budgets.forSeeds(question.length().seeds()));
  }

  HuntStudy(
      Question question, int cores, ResultCache cache, StudyListener listener, Budgets budgets) {
    this.budgets = budgets;
    BisectStudy.checkSeeds(question.length().seeds());
    List<LossKind> kinds = LossKind.selectedBy(question.metric());
    this.range = KernelRange.parse(question.good(), question.bad(), question.common(), listener);
    this.settings =
        new HuntSettings(
            question.length(),
            KernelChoice.typed(range.good()),
            KernelChoice.typed(range.bad()),
            range.common(),
            kinds,
            range.classes());
    this.runner = Runner.reportingRefusals(cores).caching(cache);
    this.listener = listener;
  }

  /** Whether a directory has parts of such a search. */
  public static boolean hasParts(Path directory) {
    return !HuntDirectory.partFiles(directory).isEmpty();
  }

  /**
   * Screens the random workloads with these indexes, and logs them in a file whose name ends with
   * {@code suffix}.
   */
  public void runPart(String out, String suffix, List<Integer> indexes)
      throws InterruptedException {
    ResultDirectory.at(out, ResultFiles.KERNEL_SEARCH);
    HuntDirectory logs = new HuntDirectory(ResultDirectory.path(out), settings, listener);
    logs.checkSettings();
    logs.work(HuntDirectory.PART_PREFIX + suffix, log -> hunt(log).runPart(indexes));
  }

  /**
   * Searches to the end.
   *
   * @param out null to write no files
   * @param classPath the user's, for the printed commands; may be empty
   */
  public SearchStudy.Result run(@Nullable String out, String classPath)
      throws InterruptedException {
    ResultDirectory directory =
        out == null ? null : ResultDirectory.at(out, ResultFiles.KERNEL_SEARCH);
    BiConsumer<HuntLog, HuntLog.Entry> announce =
        (soFar, suspect) -> {
          HuntReport report = new HuntReport(settings, range, soFar, classPath, out);
          Map<String, String> files = report.files(suspect);
          if (directory != null && !files.isEmpty()) {
            directory.write(files, listener::tell);
          }
          report.news(suspect).forEach(listener::tell);
        };
    HuntLog log =
        runner.reusingRuntimes(
            () -> out == null ? inMemory(announce) : in(ResultDirectory.path(out), announce));
    boolean former =
        out != null
            && new HuntDirectory(ResultDirectory.path(out), settings, listener).hasFormerDefaults();
    HuntReport report =
        new HuntReport(
            former ? settings.withFormerDefaults() : settings, range, log, classPath, out);
    return new SearchStudy.Result(
        terminal -> terminal.render(report.document()), report::files, directory, log.anyRan());
  }

  private HuntLog inMemory(BiConsumer<HuntLog, HuntLog.Entry> announce)
      throws InterruptedException {
    HuntLog log = new HuntLog(List.of(), added -> {});
    hunt(log).run(List.of(), suspect -> announce.accept(log, suspect));
    return log;
  }

  private HuntLog in(Path out, BiConsumer<HuntLog, HuntLog.Entry> announce)
      throws InterruptedException {
    HuntDirectory logs = new HuntDirectory(out, settings, listener);
    logs.checkSettings();
    List<HuntLog.Entry> parts = logs.parts();
    if (!parts.isEmpty()) {
      listener.tell(
          "the parts have screened %s of %s random workloads"
              .formatted(
                  parts.stream().map(HuntLog.Entry::screening).distinct().count(),
                  settings.search().mixtures()));
    }
    return logs.work(
        SearchLog.NAME, log -> hunt(log).run(parts, suspect -> announce.accept(log, suspect)));
  }

  private Hunt hunt(HuntLog log) {
    return new Hunt(settings, range, runner, log, budgets, listener);
  }
}
