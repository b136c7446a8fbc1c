package io.faultline.config.scaling;

import io.faultline.config.MemoryReclaimSpec;
import io.faultline.config.VmaSpec;
import java.util.OptionalLong;

/** Multiplies amounts and times, and keeps them within the bounds of their keys. */
record Factor(double value) {

  private static final long HOUR_NANOS = 3_600_000_000_000L;

  /** An amount. It stays 0 if it is 0, and {@link Long#MAX_VALUE} if it means no limit. */
  long of(long amount) {
    return of(amount, 1, Long.MAX_VALUE - 1);
  }

  /** The same within bounds. An amount that is already below {@code least} does not shrink. */
  long of(long amount, long least, long most) {
    return amount == Long.MAX_VALUE
        ? amount
        : Math.min(most, Math.max(Math.min(amount, least), Math.round(value * (double) amount)));
  }

  /** A size in pages, or no limit. */
  long pages(long pages) {
    return of(pages, 1, Integer.MAX_VALUE);
  }

  /** The size of a VMA, an object or a file, or a count with the same bounds. */
  int count(int count) {
    return (int) of(count, 1, VmaSpec.MOST_PAGES);
  }

  long nanos(long nanos) {
    return of(nanos, 1, HOUR_NANOS);
  }

  OptionalLong nanos(OptionalLong nanos) {
    return nanos.isPresent() ? OptionalLong.of(nanos(nanos.getAsLong())) : nanos;
  }

  /** The period of a daemon. */
  long period(long nanos) {
    return of(nanos, MemoryReclaimSpec.SHORTEST_PAUSE_NANOS, HOUR_NANOS);
  }
}
