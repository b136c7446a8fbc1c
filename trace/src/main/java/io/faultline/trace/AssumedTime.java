package io.faultline.trace;

/** Processor time of traces that have no clock, or one that tells other time. */
final class AssumedTime {

  /** For {@link Recording#lacks}: of formats with all instructions. */
  static final String OF_INSTRUCTIONS =
      "CPU time is not recorded, so it is estimated at 4 instructions per nanosecond.";

  /** For {@link Recording#lacks}: of formats with accesses alone. */
  static final String OF_ACCESSES =
      "CPU time is not recorded, so it is estimated at one nanosecond per access.";

  private static final int INSTRUCTIONS_A_NANOSECOND = 4;

  private final Recording to;
  private int instructions;

  AssumedTime(Recording to) {
    this.to = to;
  }

  /** An instruction is executed. */
  void instruction() {
    if (++instructions == INSTRUCTIONS_A_NANOSECOND) {
      instructions = 0;
      to.time(1);
    }
  }
}
