package io.faultline.trace;

import java.util.HashMap;
import java.util.Map;

/**
 * The pages of a cache's objects. A number below 2^44 is its own page, so that neighbors stay
 * neighbors. Other numbers and names get the pages above those, in the order in which they appear.
 */
final class ObjectPages {

  /** For {@link Recording#lacks}. */
  private static final String NUMBERED =
      "Keys that are not page numbers get consecutive pages in the order of their first access.";

  /** Far enough above the last page number to be a mapping of its own. */
  private static final long FIRST = Addresses.LAST_PAGE + 1 + 1024;

  /** Addresses of programs are below this, and all but one in 65 536 hashes are not. */
  private static final int ADDRESS_BITS = 48;

  private final Recording to;
  private final Map<Object, Integer> numbers = new HashMap<>();

  ObjectPages(Recording to) {
    this.to = to;
  }

  /** The page of an unsigned number. */
  long of(long id) {
    return id >= 0 && id <= Addresses.LAST_PAGE ? id : numbered(id);
  }

  /** Whether a supposed page number is more likely an address than a hash. */
  boolean looksLikeAddress(long id) {
    return id > Addresses.LAST_PAGE && id >>> ADDRESS_BITS == 0 && numbers.isEmpty();
  }

  /** The page of a key, which is a {@link Long} or a {@link String}. */
  long numbered(Object key) {
    if (numbers.isEmpty()) {
      to.lacks(NUMBERED);
    }
    return FIRST + numbers.computeIfAbsent(key, added -> numbers.size());
  }
}
