package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.LruKind;
import io.faultline.config.Experiment;
import io.faultline.config.Lru;
import io.faultline.config.UserClasses;

/** Finds the policy that {@code machine.lru} names. */
public final class Lrus {

  private Lrus() {}

  /** A built-in policy. */
  public static LruKind of(Lru.BuiltIn lru) {
    return switch (lru) {
      case CLASSIC -> new ClassicKind();
      case MULTI_GENERATION -> new MultiGenerationKind();
      case EXACT -> new ExactKind();
    };
  }

  /**
   * The policy of an experiment.
   *
   * @throws io.faultline.config.ConfigError if it names a class that is missing or cannot be used
   */
  public static LruKind of(Experiment experiment) {
    Lru lru = experiment.machine().lru();
    if (lru instanceof Lru.BuiltIn builtIn) {
      return of(builtIn);
    }
    create(experiment); // fails now rather than at the first page
    return new UserKind(() -> create(experiment));
  }

  private static EvictionPolicy create(Experiment experiment) {
    String name = experiment.machine().lru().word();
    return UserClasses.create(
        experiment, "machine.lru", "eviction policy", name, EvictionPolicy.class);
  }
}
