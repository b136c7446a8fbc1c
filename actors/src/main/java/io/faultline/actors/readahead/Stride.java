package io.faultline.actors.readahead;

/** Notices that a thread faults on pages at a constant distance, for {@link Lookahead}. */
final class Stride {

  private int lastPage; // u32
  private int lastJump; // s32
  private int stride = 1; // s16

  /** Notes a fault, and returns the size of the stride that it continues, or else 1. */
  int at(long page) {
    int jump = (int) page - lastPage;
    if (jump == lastJump && jump != 0 && jump == (short) jump) {
      stride = jump;
    }
    lastPage = (int) page;
    lastJump = jump;
    // Resident pages cause no fault, so a jump may span a few strides.
    long strides = (long) jump / stride;
    return strides * stride == jump && strides >= 1 && strides <= 8 ? Math.abs(stride) : 1;
  }

  /** Whether the last fault lay close to the one before it, as in a scan. */
  boolean isShort() {
    return lastJump >= -4 && lastJump <= 4;
  }
}
