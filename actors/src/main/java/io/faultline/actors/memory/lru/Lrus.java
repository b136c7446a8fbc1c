package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.LruKind;
import io.faultline.config.Lru;

/** Finds the policy that {@code machine.lru} names. */
public final class Lrus {

  private Lrus() {}

  /** A built-in policy. */
  public static LruKind of(Lru lru) {
    return switch (lru) {
      case CLASSIC -> new ClassicKind();
      case MULTI_GENERATION -> new MultiGenerationKind();
      case EXACT -> new ExactKind();
    };
  }
}
