package io.faultline.config;

import io.faultline.config.hocon.Quantity;
import java.util.Locale;

/** Amounts of memory as people say them. */
public final class Sizes {

  private static final String[] UNITS = {"KiB", "MiB", "GiB", "TiB"};

  private Sizes() {}

  /** So many pages in three digits that count, such as {@code 44.7 MiB}. */
  public static String inWords(long pages) {
    double size = pages * (Quantity.PAGE_BYTES / 1024.0);
    int unit = 0;
    while (size >= 1000 && unit < UNITS.length - 1) {
      size /= 1024;
      unit++;
    }
    int decimals = size == Math.rint(size) || size >= 100 ? 0 : size >= 10 ? 1 : 2;
    return String.format(Locale.ROOT, "%." + decimals + "f %s", size, UNITS[unit]);
  }
}
