package io.faultline.app.serve;

import com.typesafe.config.ConfigFactory;
import io.faultline.config.Experiment;
import io.faultline.config.UnwrittenMemory;
import io.faultline.study.compare.BottleneckStudy;
import io.faultline.study.compare.Combination;
import io.faultline.study.compare.Compared;
import io.faultline.study.compare.ComparedTables;
import io.faultline.study.compare.ComparisonPage;
import io.faultline.study.compare.ComparisonResult;
import io.faultline.study.compare.Metrics;
import io.faultline.study.compare.MetricsReduction;
import io.faultline.study.compare.Sampling;
import io.faultline.study.compare.WorkloadRuns;
import io.faultline.study.events.WindowStory;
import io.faultline.study.fault.FaultQuery;
import io.faultline.study.fault.FaultSearch;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
      String experiment,
      Map<String, String> settings,
      List<Cure> cures) {}

  private static final int SEEDS = 5;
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
          "virtualNanos");

  private static final Predicate<String> TASK_TIME =
      Metrics.meantBy(List.of("tasks.*.virtualNanos"));

  private Jobs() {}

  /** The film as it grows, and what came of the run. */
  static Job run(Choice choice) {
    return progress -> {
      Experiment experiment = choice.experiment();
      Camera camera = new Camera(experiment, progress::accept);
      Summary summary = finish(new SingleRun(experiment).watchedBy(camera), choice).summary();
      String text = experiment.render();
      Map<String, String> settings = new TreeMap<>();
      ConfigFactory.parseString(text)
          .entrySet()
          .forEach(
              key ->
                  settings.put(
                      key.getKey().replace("\"", ""), String.valueOf(key.getValue().unwrapped())));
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
          text,
          settings,
          Cure.ofScatteredReaders(experiment, summary));
    };
  }

  /** A finer film of a time range. The run is repeated up to the end of that range. */
  static Job film(Choice choice, long from, long to) {
    if (from < 0 || to <= from) {
      throw new Refusal(Refusal.WRONG, "from must be at least 0 and less than to");
    }
    return progress -> {
      List<Camera.Film> films = new ArrayList<>();
      Experiment experiment = choice.experiment();
      new SingleRun(experiment)
          .watchedBy(new Camera(experiment, from, to, films::add))
          .runForObserver();
      return films.get(0);
    };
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
        BottleneckSummary found =
            new BottleneckStudy(1, BottleneckStudy.SEEDS, runner, note -> {}).run(choice.reader());
        return new Bottlenecks(found, new BottleneckText(found).findings());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("the reruns were interrupted", e);
      }
    };
  }

  static Job decisions(Choice choice, long afterNanos) {
    return progress -> Decisions.after(afterNanos, choice.experiment());
  }

  /**
   * Whether two differ significantly, as {@code compare} finds it. The last metrics are the times
   * of the tasks that both have.
   */
  static Job chance(Choice one, Choice other, ResultCache cache) {
    return progress ->
        compared(checkedWithNoise(measure(one, other, cache)).workloads().get(0)).metrics();
  }

  /** The same comparison as {@code comparison.html}. */
  static Job comparison(Choice one, Choice other, ResultCache cache) {
    return progress -> {
      ComparisonResult result = checkedWithNoise(measure(one, other, cache));
      WorkloadRuns runs = result.workloads().get(0);
      List<Block> blocks =
          new ArrayList<>(
              new ComparedTables(
                      compared(runs).headed(result.headline(), result.gradeLines(runs)),
                      false,
                      true)
                  .document()
                  .blocks());
      Block commands = new Block.Listing("A: " + one.command() + "\nB: " + other.command(), true);
      blocks.set(0, Block.Section.of(blocks.get(0), commands));
      return ComparisonPage.of(result, new Document(blocks));
    };
  }

  private static ComparisonResult checkedWithNoise(WorkloadRuns runs) {
    try {
      return new ComparisonResult(List.of(runs), 0, List.of()).checkedWithNoise(Runner.within(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the comparison was interrupted", e);
    }
  }

  private static Compared compared(WorkloadRuns runs) {
    Set<String> ofOther = runs.side(1).runs().get(0).figures().keySet();
    List<String> metrics = new ArrayList<>(COMPARED);
    runs.side(0).runs().get(0).figures().keySet().stream()
        .filter(TASK_TIME.and(ofOther::contains))
        .sorted()
        .forEach(metrics::add);
    Compared compared = Compared.of(runs, 0, metrics);
    if (!compared.failures().isEmpty()) {
      throw new IllegalStateException(compared.failures().get(0).message());
    }
    return compared;
  }

  private static WorkloadRuns measure(Choice one, Choice other, ResultCache cache) {
    List<Combination> combinations =
        List.of(
            new Combination(Map.of("run", "A"), one.experiment()),
            new Combination(Map.of("run", "B"), other.experiment()));
    try (cache) {
      return WorkloadRuns.measure(
          combinations,
          new Sampling(SEEDS, 1),
          Runner.within(1).caching(cache),
          MetricsReduction.reading(
              TASK_TIME.or(COMPARED::contains).or(ComparisonPage::needs), false));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the comparison was interrupted", e);
    }
  }

  static Job faults(Choice choice, FaultQuery query) {
    return progress -> new FaultSearch(choice.experiment(), query, FaultSearch.AFTER).run();
  }
}
