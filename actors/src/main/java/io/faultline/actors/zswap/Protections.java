package io.faultline.actors.zswap;

import io.faultline.config.RunClasses;
import io.faultline.config.ZswapSpec.Protection;

/** Makes the protections that {@code zswap.shrinker-protection} can name. */
public final class Protections {

  private Protections() {}

  /** A new instance, for one cgroup. A user class gets the experiment's parameters. */
  public static ShrinkerProtection of(RunClasses classes, Protection named) {
    return Protection.BUILT_IN.contains(named)
        ? builtIn(named)
        : classes.create(
            "zswap.shrinker-protection", "protection", named.word(), ShrinkerProtection.class);
  }

  /** A new instance of one of {@link Protection#BUILT_IN}. */
  public static ShrinkerProtection builtIn(Protection named) {
    if (named.equals(Protection.COUNTER)) {
      return new ProtectedCount();
    }
    return named.equals(Protection.SECOND_CHANCE) ? new SecondChance() : new SecondChanceAll();
  }
}
