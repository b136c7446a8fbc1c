package io.faultline.study.sizing;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.grid.Sampling;
import io.faultline.config.scaling.Scaling;
import io.faultline.study.grade.Unrecorded;
import io.faultline.study.grid.Cells;
import io.faultline.study.measure.WorkloadRuns.Side;
import io.faultline.study.metrics.ElapsedTime;
import io.faultline.study.metrics.Metrics;
import io.faultline.study.metrics.MetricsReduction;
import io.faultline.study.metrics.Reading;
import io.faultline.study.runs.QueuedRun;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a grid at one size, with their results for the full size. No run is made twice, so
 * more seeds cost only the runs that are missing. Each batch has its own runner, which may limit
 * its runs. All calls must be within one {@link Runner#reusingRuntimes}.
 */
final class GridRuns {

  /** What is kept of a run. */
  private record Outcome(Reading reading, @Nullable ConfigError refusal) {}

  private static final long LEAST_REST_NANOS = 250_000_000;
  private static final int REST_FACTOR = 10;

  final int divisor;
  private final Cells cells;
  private final MetricsReduction<Outcome> reduction;
  private final Map<Integer, Experiment> scaled = new HashMap<>();
  private final Map<Integer, List<String>> digestsOfCells = new HashMap<>();
  private final Map<String, QueuedRun<Outcome>> byDigest = new HashMap<>();

  /** {@code ended} is called by the thread of each run that ends. */
  GridRuns(Cells cells, Question question, int divisor, Runnable ended) {
    this.cells = cells;
    this.divisor = divisor;
    Scaling scaling = new Scaling(1.0 / divisor);
    cells.accepted().forEach(cell -> scaled.put(cell, scaling.of(cells.experiment(cell))));
    // A table leaves out what cannot be extrapolated, so that none of its files mixes two sizes.
    Predicate<String> scalable = Metrics.meantBy(ElapsedTime.NEEDS).or(Extrapolation::covers);
    boolean keepsAll = divisor == 1 || !cells.grid().axes().isTable();
    this.reduction =
        new MetricsReduction<>(
            keepsAll ? question.kept() : question.kept().and(scalable),
            run -> {
              ended.run();
              return new Outcome(
                  Extrapolation.toFullSize(question.reading(run), divisor), run.refusal());
            });
  }

  /** Lets idle threads start the runs that are missing for so many seeds of each cell. */
  void start(Runner runner, IntUnaryOperator seeds) {
    Map<String, Experiment> missing = new LinkedHashMap<>();
    for (int cell : cells.accepted()) {
      List<String> digests = digests(cell);
      for (Experiment run :
          runs(cell, seeds.applyAsInt(cell)).stream().skip(digests.size()).toList()) {
        String digest = run.sha256();
        digests.add(digest);
        if (!byDigest.containsKey(digest)) {
          missing.put(digest, run);
        }
      }
    }
    Iterator<QueuedRun<Outcome>> batch =
        runner.enqueue(List.copyOf(missing.values()), reduction).iterator();
    missing.keySet().forEach(digest -> byDigest.put(digest, batch.next()));
  }

  /**
   * {@link #measure(Runner, IntUnaryOperator, IntToDoubleFunction)} with seeds fixed in advance.
   */
  List<Side> measure(Runner runner, IntUnaryOperator seeds) throws InterruptedException {
    return measure(runner, seeds, cell -> 1);
  }

  /**
   * A side for each cell, with so many of its seeds. A cell is refused if a machine refuses its
   * first run.
   *
   * @param shareOfLevel see {@link Side#shareOfLevel}
   * @throws ConfigError if no workload is left for a variant
   */
  List<Side> measure(Runner runner, IntUnaryOperator seeds, IntToDoubleFunction shareOfLevel)
      throws InterruptedException {
    start(runner, seeds);
    Map<Integer, List<QueuedRun<Outcome>>> wanted = new LinkedHashMap<>();
    for (int cell : cells.accepted()) {
      wanted.put(cell, queued(cell).limit(sampling(seeds.applyAsInt(cell)).runs()).toList());
    }
    Iterator<Outcome> results =
        runner.await(wanted.values().stream().flatMap(List::stream).toList()).iterator();
    List<Side> sides = new ArrayList<>();
    for (int cell = 0; cell < cells.size(); cell++) {
      List<Outcome> outcomes =
          wanted.getOrDefault(cell, List.of()).stream().map(run -> results.next()).toList();
      ConfigError refusal = outcomes.isEmpty() ? null : outcomes.get(0).refusal();
      if (refusal != null) {
        cells.refuse(cell, refusal);
        queued(cell).forEach(runner::withdraw);
      }
      sides.add(side(cell, outcomes, shareOfLevel.applyAsDouble(cell)));
    }
    return sides;
  }

  /**
   * Waits for so many seeds of each cell, which have been started, and shows the runs that have
   * ended. It rests in proportion to the time that showing takes.
   */
  void follow(Runner runner, int seeds, Consumer<List<Side>> audience) throws InterruptedException {
    long due = System.nanoTime();
    for (int run = 0; run < sampling(seeds).runs(); run++) {
      for (int cell : cells.accepted()) {
        runner.await(queued(cell).skip(run).limit(1).toList());
        long began = System.nanoTime();
        if (began - due >= 0) {
          audience.accept(ended(runner));
          due = began + Math.max(LEAST_REST_NANOS, REST_FACTOR * (System.nanoTime() - began));
        }
      }
    }
  }

  private List<Side> ended(Runner runner) throws InterruptedException {
    List<Side> sides = new ArrayList<>();
    for (int cell = 0; cell < cells.size(); cell++) {
      List<Reading> readings =
          runner.await(queued(cell).takeWhile(QueuedRun::isDone).toList()).stream()
              .map(Outcome::reading)
              .toList();
      sides.add(
          new Side(
              cells.settings(cell),
              scaled.get(cell),
              readings,
              cells.refusal(cell),
              Set.of(Unrecorded.UNFINISHED)));
    }
    return sides;
  }

  /** The runs of the first seeds of an accepted cell. */
  List<Experiment> runs(int cell, int seeds) {
    return sampling(seeds).of(Objects.requireNonNull(scaled.get(cell)));
  }

  private Side side(int cell, List<Outcome> outcomes, double shareOfLevel) {
    String refusal = cells.refusal(cell);
    if (refusal != null) {
      return new Side(cells.settings(cell), null, List.of(), refusal);
    }
    List<Reading> readings = outcomes.stream().map(Outcome::reading).toList();
    return new Side(
        cells.settings(cell), scaled.get(cell), readings, null, hidden(cell), shareOfLevel);
  }

  /** The reasons for a lower grade that the scaled experiment does not show. */
  private Set<Unrecorded> hidden(int cell) {
    if (divisor == 1) {
      return Set.of();
    }
    return Unrecorded.divisorIntoMemory(cells.experiment(cell)) > 1
        ? Set.of(Unrecorded.SCALED, Unrecorded.MEMORY)
        : Set.of(Unrecorded.SCALED);
  }

  private List<String> digests(int cell) {
    return digestsOfCells.computeIfAbsent(cell, first -> new ArrayList<>());
  }

  private Stream<QueuedRun<Outcome>> queued(int cell) {
    return digests(cell).stream().map(byDigest::get);
  }

  private Sampling sampling(int seeds) {
    return new Sampling(seeds, cells.sampling().interleavings());
  }
}
