package io.faultline.protocol;

/**
 * The causes of an OOM kill that point to a known kernel bug. Messages and summaries carry a cause
 * only as the last clause of {@link OomMessage.Request#why}, which is written and read here.
 */
public enum KillCause {
  PENDING_WRITES("reclaim used up its retries while the pages were still being written to swap"),
  STALE_STATISTICS(
      "although swap had room, reclaim found no inactive page, and deactivated none because its"
          + " statistics were out of date");

  private final String clause;

  KillCause(String clause) {
    this.clause = clause;
  }

  /** How the reason for such a kill ends. */
  public String clause() {
    return clause;
  }

  /** Whether this is the cause of the kill that has this reason. */
  public boolean explains(String why) {
    return why.endsWith(clause);
  }
}
