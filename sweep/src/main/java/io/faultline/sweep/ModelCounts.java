package io.faultline.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Counts the runs of a sweep by the model that made them, and describes a mixture of models. */
public final class ModelCounts {

  /** The option of {@code sweep} that repeats the runs of other models. */
  public static final String OPTION = "--repeat-old";

  private static final String REMEDY =
      "To repeat only the old runs, add "
          + OPTION
          + " to the sweep command, or to that of each part.";

  private final Map<@Nullable Integer, Integer> counts =
      new TreeMap<>(Comparator.nullsFirst(Comparator.<Integer>naturalOrder()));

  /**
   * The runs of one model.
   *
   * @param results its number; null if it is unknown
   */
  public record Model(@Nullable Integer results, int runs) implements RemoteMessage {}

  public void add(@Nullable Integer results, int runs) {
    if (runs > 0) {
      counts.merge(results, runs, Integer::sum);
    }
  }

  /** The unknown model comes first, and the newest last. */
  public List<Model> models() {
    return counts.entrySet().stream()
        .map(each -> new Model(each.getKey(), each.getValue()))
        .toList();
  }

  /** A model's number as tables print it. */
  public static String label(@Nullable Integer results) {
    return results == null ? "unknown" : results.toString();
  }

  /** Sentences that name a mixture and its remedy; empty if there is only one model. */
  public static List<String> mixture(List<Model> models) {
    if (models.size() < 2) {
      return List.of();
    }
    return List.of(
        "This sweep mixes the results of different models: "
            + models.stream().map(ModelCounts::described).collect(Collectors.joining(", "))
            + ".",
        "No difference is tested, because a change of the model could have caused it.",
        REMEDY);
  }

  /** Sentences for a sweep that may be a mixture, because none of its runs states its model. */
  public static List<String> doubt(List<Model> models) {
    return models.size() == 1 && models.get(0).results() == null
        ? List.of(
            "These runs do not state their model. If the sweep was resumed after an upgrade, the"
                + " upgrade may have caused a difference.",
            REMEDY)
        : List.of();
  }

  private static String described(Model model) {
    Integer results = model.results();
    return model.runs()
        + (model.runs() == 1 ? " run of " : " runs of ")
        + (results == null ? "an unknown earlier model" : "model " + results);
  }
}
