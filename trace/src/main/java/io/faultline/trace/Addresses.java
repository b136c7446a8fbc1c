package io.faultline.trace;

/** Addresses of user space and the pages that they lie in. */
final class Addresses {

  /** What is right, for errors. */
  static final String RIGHT = "an address must be below 2^56 and a size at least 1";

  private static final int PAGE_SHIFT = 12;

  /** End of the user's half, with page tables of five levels. */
  private static final long END = 1L << 56;

  /** Last page of user space. */
  static final long LAST_PAGE = (END >> PAGE_SHIFT) - 1;

  private Addresses() {}

  /**
   * Accesses each page of a range, in order.
   *
   * @param most largest size in bytes that makes sense
   * @return false, and nothing is accessed, if there is no such range in user space
   */
  static boolean access(Recording to, long address, long size, long most, boolean write) {
    if (address < 0 || address >= END || size <= 0 || size > Math.min(most, END - address)) {
      return false;
    }
    long last = (address + size - 1) >> PAGE_SHIFT;
    for (long page = address >> PAGE_SHIFT; page <= last; page++) {
      to.access(page, write);
    }
    return true;
  }
}
