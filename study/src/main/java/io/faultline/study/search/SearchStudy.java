package io.faultline.study.search;

import io.faultline.study.output.ResultDirectory;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.Terminal;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a search, or resumes it from the log in its output directory. */
public final class SearchStudy {

  /** The file that holds the tables. */
  public static final String TABLE = "search.txt";

  /** A finished search. */
  public static final class Result {
    private final Function<Terminal, String> tables;
    private final Supplier<Map<String, String>> workloads;
    private final @Nullable ResultDirectory directory;
    private final boolean anyRan;

    /** The suppliers give the text, and the files by name. */
    public Result(
        Function<Terminal, String> tables,
        Supplier<Map<String, String>> workloads,
        @Nullable ResultDirectory directory,
        boolean anyRan) {
      this.tables = tables;
      this.workloads = workloads;
      this.directory = directory;
      this.anyRan = anyRan;
    }

    public String render(Terminal terminal) {
      return tables.apply(terminal);
    }

    /** Whether at least one workload completed. */
    public boolean anyRan() {
      return anyRan;
    }

    /** Writes the tables and the workloads that were found, if there is an output directory. */
    public void save(StudyListener listener) {
      if (directory != null) {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(TABLE, render(Terminal.UNBOUNDED));
        files.putAll(workloads.get());
        directory.write(files, listener::tell);
      }
    }
  }

  private final @Nullable String out;
  private final int cores;
  private final ResultCache cache;
  private final StudyListener listener;

  /** Prepares a search. It writes no files if the directory {@code out} is null. */
  public SearchStudy(@Nullable String out, int cores, ResultCache cache, StudyListener listener) {
    this.out = out;
    this.cores = cores;
    this.cache = cache;
    this.listener = listener;
  }

  /** Finds where VMA and cluster readahead differ most. */
  public Result readahead(Search.Settings settings) throws InterruptedException {
    return withOneBuild(() -> searchReadahead(settings));
  }

  private Result searchReadahead(Search.Settings settings) throws InterruptedException {
    ResultDirectory directory = directory(ResultFiles.SEARCH);
    Optional<SearchLog<Search.Entry>> log = log(settings, Search.Entry.class);
    Runner runner = Runner.within(cores).caching(cache);
    Search search = new Search(settings, runner, log.map(SearchLog::entries).orElse(List.of()));
    List<Search.Entry> tried;
    try (StudyListener.Count count = listener.count("runs", search.runsLeft(), runner::progress)) {
      tried = runner.reusingRuntimes(() -> search.run(appender(log)));
    }
    log.flatMap(SearchLog::howToRepeat).ifPresent(listener::tell);
    return new Result(
        terminal -> terminal.wrap(SearchTables.render(settings, tried, terminal)),
        () -> SearchTables.experiments(tried, isFormer(log)),
        directory,
        tried.stream().anyMatch(entry -> entry.failure() == null));
  }

  /**
   * Finds the workload on which the patched side loses most.
   *
   * @param classPath the user's class path, for the commands that reproduce a loss; may be empty
   */
  public Result loss(Search.Settings length, Contenders sides, String metric, String classPath)
      throws InterruptedException {
    return withOneBuild(() -> searchLoss(length, sides, metric, classPath));
  }

  private Result searchLoss(
      Search.Settings length, Contenders sides, String metric, String classPath)
      throws InterruptedException {
    Criterion criterion = Criterion.of(metric);
    WorkloadSpace space = WorkloadSpace.of(sides, criterion);
    sides.kernelNotes().forEach(listener::tell);
    LossSearch.Settings settings =
        new LossSearch.Settings(length, sides, criterion.metric(), space.fingerprints());
    ResultDirectory directory = directory(ResultFiles.LOSS_SEARCH);
    Optional<SearchLog<Duel>> log = log(settings, Duel.class);
    Runner runner = Runner.within(cores).caching(cache);
    Duels duels =
        new Duels(
            sides, criterion, runner, log.map(SearchLog::entries).orElse(List.of()), appender(log));
    LossSearch search = new LossSearch(length, space, criterion, duels);
    List<Finding> findings;
    try (StudyListener.Count count = listener.count("runs", search.runsLeft(), runner::progress)) {
      runner.reusingRuntimes(
          () -> {
            search.explore(length);
            return search.explored();
          });
    }
    int explored = runner.runsDone();
    try (StudyListener.Count count =
        listener.count("runs to confirm and shrink", 0, () -> runner.runsDone() - explored)) {
      findings = runner.reusingRuntimes(search::findings);
    }
    log.flatMap(SearchLog::howToRepeat).ifPresent(listener::tell);
    Reproducer reproducer =
        new Reproducer(
            isFormer(log) ? sides.withFormerDefaults() : sides, criterion, classPath, out);
    LossReport report =
        new LossReport(settings, criterion, search.explored(), findings, reproducer);
    return new Result(
        report::render,
        () -> reproducer.files(findings),
        directory,
        search.explored().stream().anyMatch(duel -> duel.base().get(0).completed()));
  }

  private static boolean isFormer(Optional<? extends SearchLog<?>> log) {
    return log.isPresent() && log.get().hasFormerDefaults();
  }

  private interface Attempt {
    Result run() throws InterruptedException;
  }

  /**
   * A finished search of another build is shown as it is. An unfinished one starts again, because
   * each step depends on the results before it.
   */
  private Result withOneBuild(Attempt search) throws InterruptedException {
    try {
      return search.run();
    } catch (SearchLog.OtherBuild unfinished) {
      listener.tell(
          SearchLog.startAgain(
              ResultDirectory.path(Objects.requireNonNull(out)).resolve(SearchLog.NAME)));
      return search.run();
    }
  }

  private @Nullable ResultDirectory directory(ResultFiles kind) {
    return out == null ? null : ResultDirectory.at(out, kind);
  }

  private <E extends SearchLog.Numbered> Optional<SearchLog<E>> log(
      Record settings, Class<E> type) {
    Optional<SearchLog<E>> log =
        Optional.ofNullable(out)
            .map(name -> ResultDirectory.path(name).resolve(SearchLog.NAME))
            .map(file -> SearchLog.open(file, settings, type));
    log.flatMap(SearchLog::notice).ifPresent(listener::tell);
    return log;
  }

  private static <E extends SearchLog.Numbered> Consumer<List<E>> appender(
      Optional<SearchLog<E>> log) {
    return entries -> log.ifPresent(open -> open.append(entries));
  }
}
