package io.faultline.sweep;

/**
 * What came of running a point.
 *
 * @param run how it was run
 * @param mayRetry whether another attempt can end otherwise
 */
public record PointResult(PointRow row, PointRun run, boolean mayRetry) implements RemoteMessage {

  /**
   * Runs a point, and measures how long that takes. A failure of the runner becomes the row's
   * error.
   *
   * @param worker who runs it
   * @param attempt 1 for the first time
   * @throws InputChanged as the runner does
   */
  public static PointResult of(
      PointRunner runner, SweepPlan plan, int point, String worker, int attempt) {
    long startedAt = System.nanoTime();
    PointRunner.Outcome outcome;
    try {
      outcome = runner.run(plan, point);
    } catch (InputChanged e) {
      throw e;
    } catch (RuntimeException | Error e) {
      outcome =
          new PointRunner.Outcome(
              PointRow.failed(point, "", "", "it could not be run: " + e), true);
    }
    long wallNanos = System.nanoTime() - startedAt;
    return new PointResult(
        outcome.row(),
        new PointRun(worker, attempt, System.currentTimeMillis(), wallNanos, runner.maker()),
        outcome.mayRetry());
  }
}
