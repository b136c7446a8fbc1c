package io.faultline.actors.zswap;

/**
 * {@code second-chance}: a referenced bit, and a number of faults that the next count uses up.
 *
 * <p>Source: the first patch of the series of August 2024.
 */
public final class SecondChance implements ShrinkerProtection {

  private long swapins;

  @Override
  public long unprotected(long lruSize) {
    long taken = Math.min(lruSize, swapins);
    swapins -= taken;
    return lruSize - taken;
  }

  @Override
  public void swappedIn() {
    swapins++;
  }
}
