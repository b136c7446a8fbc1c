package io.faultline.sweep;

/**
 * What came of running a point.
 *
 * @param run how it was run
 * @param mayRetry whether another attempt can end otherwise
 */
public record PointResult(PointRow row, PointRun run, boolean mayRetry) implements RemoteMessage {}
