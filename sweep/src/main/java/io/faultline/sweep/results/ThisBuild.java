package io.faultline.sweep.results;

import io.faultline.study.output.Version;
import io.faultline.sweep.Build;
import io.faultline.sweep.ModelCounts;
import java.util.List;
import java.util.Optional;

/** Compares the stored runs of a sweep with the build that is running. */
public final class ThisBuild {

  public static final Build BUILD = new Build(Version.RESULTS, Version.build());

  private ThisBuild() {}

  /**
   * Says how many runs another build made, and how to repeat them. It is empty for several models,
   * because {@link ModelCounts#mixture} describes those.
   */
  public static Optional<String> notice(List<ModelCounts.Model> models) {
    if (models.size() != 1) {
      return Optional.empty();
    }
    int others = models.get(0).runs() - models.get(0).builds().getOrDefault(Version.build(), 0);
    return others == 0
        ? Optional.empty()
        : Optional.of(
            "Another build of Faultline made %s of these runs, and its results may differ. %s"
                .formatted(others, ModelCounts.REMEDY));
  }
}
