package io.faultline.actors.memory.lru;

/**
 * How many pages of each type MGLRU scans with {@code patches.mglru-swappiness}.
 *
 * <p>Source: {@code lru_gen_balance_scan} after patches 7, 12 and 13 of the series that {@link
 * BalancedScan} names.
 */
record ScanBudget(long anon, long file) {

  /**
   * Divides the pages to scan. A type's weight is its share of swappiness, times its size, times
   * the refault rate of the other type. What exceeds the size of one type goes to the other.
   */
  static ScanBudget of(Evictable generations, long total, int priority) {
    int swappiness = generations.swappiness();
    long anon = generations.anon().size();
    long file = generations.file().size();
    if (swappiness == 0) {
      return new ScanBudget(0, Math.min(total, file));
    } else if (generations.anonOnly() || file == 0) {
      return new ScanBudget(Math.min(total, anon), 0);
    }
    int anonShare = swappiness;
    int fileShare = ScanBalance.MAX_SWAPPINESS - swappiness;
    // Sizes count less as swappiness nears either end.
    int sizeBias = Math.max(1, Math.min(anonShare, fileShare));
    if (swappiness == 1 && priority > BalancedScan.SEVERE) {
      anonShare = 0;
    } else if (fileShare == 0 && priority < BalancedScan.SEVERE) {
      fileShare = 1;
    }
    long anonWeight = anonShare * generations.file().tiers().rate() * (anon + file / sizeBias);
    long fileWeight = fileShare * generations.anon().tiers().rate() * (file + anon / sizeBias);
    long wanted = (long) (total * ((double) anonWeight / (anonWeight + fileWeight)));
    long ofAnon = Math.min(anon, Math.max(wanted, total - file));
    return new ScanBudget(ofAnon, Math.min(file, total - ofAnon));
  }
}
