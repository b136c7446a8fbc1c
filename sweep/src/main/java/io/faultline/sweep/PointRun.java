package io.faultline.sweep;

import org.jspecify.annotations.Nullable;

/**
 * How a point was run, and by which program.
 *
 * @param worker who ran it: host, port and number of the worker
 * @param attempt 1 for the first time that it was begun; 0 if it was given up before that
 * @param endedAtMillis when it ended, in milliseconds since 1970 by the clock of that host
 * @param wallNanos how long it took
 * @param results the number of its model; releases up to 0.3.0 stored none
 * @param version of that program; releases up to 0.3.0 stored none
 * @param build the ID of its build; releases up to 0.4.0 stored none
 */
public record PointRun(
    String worker,
    int attempt,
    long endedAtMillis,
    long wallNanos,
    @Nullable Integer results,
    @Nullable String version,
    @Nullable String build)
    implements RemoteMessage {

  /** The last model whose runs do not state their number. */
  private static final int LAST_UNNUMBERED = 5;

  public PointRun(String worker, int attempt, long endedAtMillis, long wallNanos, Maker maker) {
    this(
        worker, attempt, endedAtMillis, wallNanos, maker.results(), maker.version(), maker.build());
  }

  /**
   * Adds what the start of a sweep proves about a run that has no number. Any later release may
   * have resumed the sweep, so the start alone does not prove the model.
   *
   * @param startedBy the model that started the sweep; 0 if it is unknown
   * @param sameProcess whether the process that started the sweep made this run
   */
  public PointRun inferred(int startedBy, String startVersion, boolean sameProcess) {
    if (results != null) {
      return this;
    }
    boolean proven = startedBy == LAST_UNNUMBERED || (sameProcess && startedBy > 0);
    // The last two models without numbers were both released as 0.3.0.
    boolean sameVersion =
        sameProcess || startedBy == LAST_UNNUMBERED || startedBy == LAST_UNNUMBERED - 1;
    return new PointRun(
        worker,
        attempt,
        endedAtMillis,
        wallNanos,
        proven ? startedBy : null,
        sameVersion ? startVersion : null,
        build);
  }

  /** Whether it states that this build made it. */
  public boolean states(Build maker) {
    return results != null && maker.equals(new Build(results, build));
  }

  public Maker maker() {
    return new Maker(results, version, build);
  }

  /** Whether its release could use a jar or a trace that had been replaced since the start. */
  public boolean mayHaveOtherInputs() {
    return version == null || version.matches("0\\.[0-5]\\..*");
  }

  /** The address of the node in the worker's name. */
  public String node() {
    return SweepWorker.nodeOf(worker);
  }

  /** Whether a local sweep made it, in a process that was already running at that time. */
  public boolean ofLocalProcessAt(long millis) {
    return worker.matches(SweepSystem.LOCAL + "/[0-9]+@[0-9]{1,18}")
        && Long.parseLong(worker.substring(worker.indexOf('@') + 1)) <= millis;
  }
}
