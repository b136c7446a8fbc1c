package io.faultline.actors.zswap;

import io.faultline.protocol.PolicyFailure;

/**
 * The {@link ShrinkerProtection} of one cgroup. A protection that misbehaves fails the run here.
 */
public final class GroupShrinker {

  private final ShrinkerProtection protection;
  private final boolean secondChance;

  /** The shrinker of a cgroup, with a protection that no other cgroup has. */
  public GroupShrinker(ShrinkerProtection protection) {
    this.protection = protection;
    try {
      secondChance = protection.secondChance();
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(protection, "secondChance", thrown);
    }
  }

  /** Whether entries have a referenced bit. */
  public boolean secondChance() {
    return secondChance;
  }

  /** See {@link ShrinkerProtection#stored}. */
  public void stored(long lruSize) {
    try {
      protection.stored(lruSize);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(protection, "stored", thrown);
    }
  }

  /** See {@link ShrinkerProtection#swappedIn}. */
  public void swappedIn() {
    try {
      protection.swappedIn();
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(protection, "swappedIn", thrown);
    }
  }

  /** See {@link ShrinkerProtection#readFromDevice}. */
  public void readFromDevice() {
    try {
      protection.readFromDevice();
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(protection, "readFromDevice", thrown);
    }
  }

  /**
   * {@code zswap_shrinker_count}.
   *
   * @param lruSize entries on the group's list
   * @param backingPages what the group's entries take, in whole pages
   * @param storedPages entries of the group, same-filled ones included
   * @return what may be freed, weighed by how well it is compressed
   */
  public long count(long lruSize, long backingPages, long storedPages) {
    if (storedPages == 0 || lruSize == 0) {
      return 0;
    }
    long unprotected;
    try {
      unprotected = protection.unprotected(lruSize);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(protection, "unprotected", thrown);
    }
    if (unprotected < 0 || unprotected > lruSize) {
      throw new PolicyFailure(
          protection,
          "unprotected",
          "returned " + unprotected + "; it must return 0 to lruSize, which was " + lruSize);
    }
    return Math.multiplyExact(unprotected, backingPages) / storedPages;
  }

  /** See {@link ShrinkerProtection#allowsScan}. */
  public boolean allowsScan(long lruSize, long toScan) {
    try {
      return protection.allowsScan(lruSize, toScan);
    } catch (Exception | Error thrown) {
      throw PolicyFailure.thrown(protection, "allowsScan", thrown);
    }
  }
}
