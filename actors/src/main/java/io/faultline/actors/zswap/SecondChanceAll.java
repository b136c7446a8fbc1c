package io.faultline.actors.zswap;

/**
 * {@code second-chance-all}: a referenced bit, and a number of pages read from the device, {@code
 * nr_disk_swapins}, that the next count uses up.
 *
 * <p>Source: mm/zswap.c, 6.12.
 */
public final class SecondChanceAll implements ShrinkerProtection {

  private long swapins;

  @Override
  public long unprotected(long lruSize) {
    long taken = Math.min(lruSize, swapins);
    swapins -= taken;
    return lruSize - taken;
  }

  @Override
  public void readFromDevice() {
    swapins++;
  }
}
