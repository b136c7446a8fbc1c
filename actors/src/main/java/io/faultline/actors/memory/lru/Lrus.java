package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.LruKind;
import io.faultline.config.Experiment;
import io.faultline.config.Lru;
import io.faultline.config.RunClasses;

/** Finds the policy that {@code machine.lru} names. */
public final class Lrus {

  private Lrus() {}

  /** A built-in policy. */
  public static LruKind of(Lru.BuiltIn lru) {
    return switch (lru) {
      case CLASSIC -> new ClassicKind(/* refillsEmptyList= */ false);
      case MULTI_GENERATION -> new MultiGenerationKind();
      case EXACT -> new ExactKind();
    };
  }

  /**
   * The policy of an experiment.
   *
   * @throws io.faultline.config.ConfigError if it names a class that is missing or cannot be used
   */
  public static LruKind of(Experiment experiment, RunClasses classes) {
    Lru lru = experiment.machine().lru();
    if (lru == Lru.BuiltIn.CLASSIC && experiment.readahead().lookahead()) {
      return new ClassicKind(/* refillsEmptyList= */ true);
    } else if (lru instanceof Lru.BuiltIn builtIn) {
      return of(builtIn);
    }
    create(lru, classes); // fails now rather than at the first page
    return new UserKind(() -> create(lru, classes));
  }

  private static EvictionPolicy create(Lru lru, RunClasses classes) {
    return classes.create("machine.lru", "eviction policy", lru.word(), EvictionPolicy.class);
  }
}
