package io.faultline.study.runs;

import io.faultline.config.Experiment;
import io.faultline.trace.HeldTraces;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The runs of a study, grouped by case. The cases keep their order.
 *
 * @param <K> what identifies a case
 */
public record Plan<K>(Map<K, List<Experiment>> cases) {

  /** Plans the runs of each case. Equal cases are run once. The stream may be parallel. */
  public static <K> Plan<K> of(Stream<K> cases, Function<K, List<Experiment>> runs) {
    Map<K, List<Experiment>> planned = new LinkedHashMap<>();
    cases
        .distinct()
        .map(HeldTraces.carried((K key) -> Map.entry(key, runs.apply(key))))
        .forEachOrdered(entry -> planned.put(entry.getKey(), entry.getValue()));
    return new Plan<>(planned);
  }

  /** The runs of an experiment with consecutive seeds. */
  public static List<Experiment> seeded(Experiment experiment, long firstSeed, int seeds) {
    return IntStream.range(0, seeds).mapToObj(i -> experiment.reseeded(firstSeed + i)).toList();
  }

  /** The runs of all cases, in order. */
  public List<Experiment> runs() {
    return cases.values().stream().flatMap(List::stream).toList();
  }

  /** Groups a list that has one element for each of the {@link #runs}. */
  public <T> Results<K, T> grouped(List<T> ofRuns) {
    Iterator<T> next = ofRuns.iterator();
    Map<K, List<T>> grouped = new LinkedHashMap<>();
    cases.forEach((key, runs) -> grouped.put(key, runs.stream().map(run -> next.next()).toList()));
    return new Results<>(grouped);
  }
}
