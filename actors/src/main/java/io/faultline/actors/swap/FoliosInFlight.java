package io.faultline.actors.swap;

import java.util.Map;
import java.util.TreeMap;

/** A device may serve a large folio in several requests. Its I/O ends with the last of them. */
final class FoliosInFlight {

  private final Map<Long, Integer> pagesDone = new TreeMap<>();

  /** One page of a folio has been read or written. Returns whether all are now. */
  boolean completes(long entry, int folioPages) {
    if (folioPages == 1) {
      return true;
    }
    long first = entry & -folioPages;
    if (pagesDone.merge(first, 1, Integer::sum) < folioPages) {
      return false;
    }
    pagesDone.remove(first);
    return true;
  }
}
