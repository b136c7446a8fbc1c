package io.faultline.actors.memory;

/**
 * The emulator's own work for one run, which is the same on every host. A <em>step</em> is a
 * message, a turn of a loop in reclaim, or eight pages that reclaim looks at. Reclaim counts for
 * itself, because it can loop without sending a message.
 */
public final class StepCount {

  /** Ends a run that has taken more steps than its limit. */
  public static final class Exceeded extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Exceeded(long limit) {
      super("the run exceeded its budget of " + limit + " steps");
    }
  }

  /** In a profile, looking at this many pages takes about as long as one message. */
  private static final int PAGES_PER_STEP = 8;

  private long limit = Long.MAX_VALUE;
  private long steps;
  private long messages;

  public void limit(long most) {
    limit = most;
  }

  public boolean isLimited() {
    return limit < Long.MAX_VALUE;
  }

  /** Throws {@link Exceeded} beyond the limit. */
  public void add(long more) {
    steps += more;
    if (steps > limit) {
      throw new Exceeded(limit);
    }
  }

  public void addPages(int pages) {
    add(pages / PAGES_PER_STEP);
  }

  /** Adds the messages since the last call. No actor may be running. */
  public void messagesSoFar(long delivered) {
    add(delivered - messages);
    messages = delivered;
  }

  public long total() {
    return steps;
  }
}
