package io.faultline.actors.zswap;

/**
 * {@code counter}: a number of protected entries, {@code nr_zswap_protected}. Stores and swap-ins
 * raise it, and a store halves it when it exceeds a quarter of the list.
 *
 * <p>Source: mm/zswap.c, 6.8 cycle.
 */
public final class ProtectedCount implements ShrinkerProtection {

  private long entries;

  @Override
  public long unprotected(long lruSize) {
    return Math.max(0, lruSize - entries);
  }

  @Override
  public void stored(long lruSize) {
    entries++;
    if (entries > lruSize / 4) {
      entries /= 2;
    }
  }

  @Override
  public void swappedIn() {
    entries++;
  }

  /** The kernel's subtraction is unsigned: a scan for more than the list holds always goes on. */
  @Override
  public boolean allowsScan(long lruSize, long toScan) {
    return Long.compareUnsigned(entries, lruSize - toScan) < 0;
  }

  @Override
  public boolean secondChance() {
    return false;
  }
}
