package io.faultline.invariants;

import io.faultline.actors.zswap.ShrinkerProtection;
import io.faultline.protocol.Parameters;
import java.util.SplittableRandom;

/** A protection that gives any allowed answer. */
public final class RandomProtection implements ShrinkerProtection {

  private final SplittableRandom random;

  public RandomProtection(Parameters p) {
    random = new SplittableRandom(p.integer("seed", 0));
  }

  @Override
  public long unprotected(long lruSize) {
    return random.nextLong(lruSize + 1);
  }

  @Override
  public boolean allowsScan(long lruSize, long toScan) {
    return random.nextInt(4) > 0;
  }

  @Override
  public boolean secondChance() {
    return random.nextBoolean();
  }
}
