package io.faultline.config.pattern;

/**
 * Each page once in random order, with a new order for each pass. A Feistel network permutes the
 * numbers below a power of four, and those outside the region are skipped, so no table is needed.
 */
record Shuffled() implements PatternSpec {
  static final String WORD = "shuffled";
  private static final int ROUNDS = 6;

  @Override
  public String word() {
    return WORD;
  }

  @Override
  public AccessPattern walk(int pages, SplitMix64 random) {
    int halfBits = (Integer.SIZE - Integer.numberOfLeadingZeros(pages - 1) + 1) / 2;
    return new AccessPattern() {
      private long key;
      private long index;
      private int left;

      @Override
      public int next() {
        if (left == 0) {
          key = random.next();
          index = 0;
          left = pages;
        }
        left--;
        long page;
        do {
          page = permute(index++, halfBits, key);
        } while (page >= pages);
        return (int) page;
      }
    };
  }

  private static long permute(long index, int halfBits, long key) {
    long mask = (1L << halfBits) - 1;
    long high = index >>> halfBits;
    long low = index & mask;
    for (int round = 0; round < ROUNDS; round++) {
      long mixed = high ^ (SplitMix64.mix(key + low * ROUNDS + round) & mask);
      high = low;
      low = mixed;
    }
    return (high << halfBits) | low;
  }
}
