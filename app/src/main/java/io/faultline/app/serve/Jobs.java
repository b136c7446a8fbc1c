package io.faultline.app.serve;

import io.faultline.config.Experiment;
import io.faultline.config.UnwrittenMemory;
import io.faultline.config.grid.Sampling;
import io.faultline.study.bottleneck.BottleneckStudy;
import io.faultline.study.events.WindowStory;
import io.faultline.study.fault.FaultQuery;
import io.faultline.study.fault.FaultSearch;
import io.faultline.study.measure.Difference;
import io.faultline.study.measure.Differences;
import io.faultline.study.measure.IdleSettings;
import io.faultline.study.measure.Measurements;
import io.faultline.study.measure.WorkloadRuns;
import io.faultline.study.measure.WorkloadRuns.Combination;
import io.faultline.study.metrics.ElapsedTime;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.metrics.MetricsReduction;
import io.faultline.study.output.Block;
import io.faultline.study.output.Document;
import io.faultline.study.report.BottleneckSummary;
import io.faultline.study.report.BottleneckText;
import io.faultline.study.report.Findings;
import io.faultline.study.report.Headline;
import io.faultline.study.report.ReportPage;
import io.faultline.study.report.SharingSummary;
import io.faultline.study.report.Summary;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.SingleRun;
import io.faultline.study.sizing.MachineRepeats;
import io.faultline.study.table.Compared;
import io.faultline.study.table.ComparedTables;
import io.faultline.study.table.ComparisonPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the page has machines run for. */
final class Jobs {

  /** Work that may say how far it is, and has a result. It ends when its thread is interrupted. */
  interface Job {
    Object run(Consumer<Object> progress);

    /** How many machines it runs at a time. Each counts as a concurrent run. */
    default int machines() {
      return 1;
    }
  }

  /**
   * A run that is over.
   *
   * @param heuristicNote the one of the headline's sentences that a comparison shows too, or empty
   * @param file see {@link Choice#file}
   * @param settings the experiment, key by key
   */
  record Finished(
      Summary summary,
      Headline headline,
      List<String> headlineSentences,
      String heuristicNote,
      List<String> findings,
      List<WindowStory.Episode> episodes,
      boolean toldAll,
      String command,
      EditedTexts.@Nullable Text file,
      String experiment,
      Map<String, String> settings,
      List<Cure> cures) {}

  private static final int SEEDS = 5;
  private static final String WHOLE_RUN = "virtualNanos";
  private static final List<String> COMPARED =
      List.of(
          "slowest",
          "fault-latency",
          "pgmajfault",
          "pswpin",
          "pswpout",
          "hit-ratio",
          "ledger.crossTalk",
          "collapsed",
          "pressure",
          WHOLE_RUN);

  private static final Predicate<String> TASK_TIME =
      Metrics.meantBy(List.of("tasks.*.virtualNanos"));

  /** A part of a job that waits for its runs. */
  interface Waiting<T> {
    T get() throws InterruptedException;
  }

  private Jobs() {}

  /** The result of some work. An interruption means that the page has given the job up. */
  static <T> T await(Waiting<T> work) {
    try {
      return work.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the job was cancelled");
    }
  }

  /** The film as it grows, and what came of the run. */
  static Job run(Choice choice) {
    return progress -> {
      Experiment experiment = choice.experiment();
      Camera camera = new Camera(experiment, progress::accept);
      Summary summary = finish(new SingleRun(experiment).watchedBy(camera), choice).summary();
      return new Finished(
          summary,
          Headline.of(summary),
          Stream.concat(
                  Headline.sentences(summary).stream(),
                  Stream.concat(
                          choice.reader().kernelVersion().stream()
                              .flatMap(version -> version.caveats().stream()),
                          UnwrittenMemory.notes(choice.reader(), experiment).stream())
                      .map(note -> note + "."))
              .toList(),
          summary.heuristicNote(),
          Findings.of(summary),
          camera.episodes(),
          camera.toldAll(),
          choice.command(),
          choice.file(),
          experiment.render(),
          choice.keys(),
          Cure.ofScatteredReaders(experiment, summary));
    };
  }

  /** A finer film of a time range. The run is repeated up to the end of that range. */
  static Job film(Choice choice, long from, long to, int firstSlot) {
    if (from < 0 || to <= from) {
      throw new Refusal(Refusal.WRONG, "from must be at least 0 and less than to");
    }
    return progress -> Camera.film(choice.experiment(), from, to, firstSlot);
  }

  /** {@code report.html}, as {@code run --out} writes it. */
  static Job report(Choice choice) {
    return progress -> {
      SingleRun.Finished run = finish(new SingleRun(choice.experiment()).mappingSlots(), choice);
      return new ReportPage(run.report(), run.summary(), choice.command()).html();
    };
  }

  private static SingleRun.Finished finish(SingleRun run, Choice choice) {
    SingleRun.Finished finished =
        run.selectedBy(SharingSummary.Commands.of(choice.command()))
            .hashingEvents(true)
            .onOneThread()
            .run();
    if (!finished.result().isValid()) {
      throw new IllegalStateException(
          "an invariant was violated; use 'faultline run' to see which one");
    }
    return finished;
  }

  /** The result of {@code run --bottlenecks}, with its sentences. */
  record Bottlenecks(BottleneckSummary bottlenecks, List<String> findings) {}

  /** Its progress is the number of runs that have started. */
  static Job bottlenecks(Choice choice, ResultCache cache) {
    return progress -> {
      AtomicInteger started = new AtomicInteger();
      Runner runner =
          Runner.within(1, experiment -> progress.accept(started.incrementAndGet())).caching(cache);
      try (cache) {
        BottleneckStudy study = new BottleneckStudy(1, BottleneckStudy.SEEDS, runner, note -> {});
        BottleneckSummary found = await(() -> study.run(choice.reader()));
        return new Bottlenecks(found, new BottleneckText(found).findings());
      }
    };
  }

  static Job decisions(Choice choice, long afterNanos) {
    return progress -> Decisions.after(afterNanos, choice.experiment());
  }

  /** The verdict on the time of the run or of a task, and its {@link Difference#predicate}. */
  record Verdict(boolean counts, String words) {}

  /**
   * Whether two differ significantly, as {@code compare} finds it.
   *
   * @param metrics the last ones are the times of the tasks that both have
   * @param verdicts by the name of each time
   */
  record Versus(List<Compared.Metric> metrics, Map<String, Verdict> verdicts, List<String> notes) {}

  /** The tasks are corrected for their number, because the page names the one that changes most. */
  static Job versus(Choice one, Choice other, ResultCache cache) {
    return progress -> {
      String main = one.experiment().hasTimedTask() ? ElapsedTime.THROUGHPUT : WHOLE_RUN;
      Measurements measured = await(() -> measure(one, other, List.of(main), cache));
      WorkloadRuns runs = measured.first();
      List<Compared.Metric> metrics = compared(measured).metrics();
      List<String> ofTasks = metrics.stream().map(Compared.Metric::name).filter(TASK_TIME).toList();
      List<Difference> judged = new ArrayList<>(Differences.asFamily(measured, ofTasks).all());
      judged.addAll(Differences.of(measured, WHOLE_RUN).all());
      if (isTimed(runs)) {
        judged.addAll(Differences.of(measured, ElapsedTime.THROUGHPUT).all());
      }
      Map<String, Verdict> verdicts = new TreeMap<>();
      judged.forEach(
          each -> verdicts.put(each.metric(), new Verdict(each.counts(), each.predicate())));
      return new Versus(metrics, verdicts, IdleSettings.withoutEffect(runs));
    };
  }

  /** The same comparison as {@code comparison.html}. */
  static Job comparison(Choice one, Choice other, ResultCache cache) {
    return progress -> {
      Measurements result = await(() -> measure(one, other, List.of(), cache));
      List<Block> blocks =
          new ArrayList<>(
              new ComparedTables(result.asking(COMPARED), compared(result), false)
                  .document()
                  .blocks());
      blocks.set(0, Block.Section.of(blocks.get(0), new Sides(one, other).block()));
      return ComparisonPage.of(result, new Document(blocks));
    };
  }

  private static boolean isTimed(WorkloadRuns runs) {
    return runs.experiments().anyMatch(Experiment::hasTimedTask);
  }

  private static Compared compared(Measurements measured) {
    WorkloadRuns runs = measured.first();
    Set<String> ofOther = runs.side(1).runs().get(0).figures().keySet();
    List<String> metrics = new ArrayList<>(COMPARED);
    if (isTimed(runs)) {
      metrics.set(0, ElapsedTime.THROUGHPUT);
    }
    runs.side(0).runs().get(0).figures().keySet().stream()
        .filter(TASK_TIME.and(ofOther::contains))
        .sorted()
        .forEach(metrics::add);
    Compared compared = Compared.of(measured, metrics);
    if (!compared.failures().isEmpty()) {
      throw new IllegalStateException(compared.failures().get(0).message());
    }
    return compared;
  }

  /** The first of the {@code metrics}, or else the usual time, is repeated on other machines. */
  private static Measurements measure(
      Choice one, Choice other, List<String> metrics, ResultCache cache)
      throws InterruptedException {
    List<String> names = new Sides(one, other).names();
    List<Combination> combinations =
        List.of(
            new Combination(Map.of("run", names.get(0)), one.experiment()),
            new Combination(Map.of("run", names.get(1)), other.experiment()));
    try (cache) {
      Runner runner = Runner.within(1).caching(cache);
      WorkloadRuns runs =
          WorkloadRuns.measure(
              combinations,
              new Sampling(SEEDS, 1),
              runner,
              MetricsReduction.reading(
                  TASK_TIME.or(COMPARED::contains).or(ComparisonPage::needs), false));
      return new MachineRepeats(runner, MachineRepeats.STEPS)
          .addedTo(new Measurements(List.of(runs), 0, metrics));
    }
  }

  static Job faults(Choice choice, FaultQuery query) {
    return progress -> new FaultSearch(choice.experiment(), query, FaultSearch.AFTER).run();
  }
}
