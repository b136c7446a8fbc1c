package io.faultline.actors.memory;

import io.faultline.protocol.MemoryMessage.WriteReclaim;
import org.jspecify.annotations.Nullable;

/** A thread that writes to one cgroup's {@code memory.reclaim}, and what its writes achieved. */
public final class ReclaimWriter {

  /**
   * The sums over all writes so far, including one that is still in progress.
   *
   * @param failures writes that ended with {@code EAGAIN}
   * @param nanos the time from the start of each write to its end, waiting included
   * @param unfinished whether the last write is still in progress
   */
  public record Totals(
      long writes,
      long askedPages,
      long reclaimedPages,
      long failures,
      long nanos,
      boolean unfinished) {}

  final int thread;
  final Group group;

  /** The write in progress, and its present call of {@code try_to_free_mem_cgroup_pages}. */
  @Nullable WriteReclaim write;

  @Nullable ReclaimJob job;

  /** The pages that the write still lacks, and the fruitless calls that it may still make. */
  long rest;

  int retries;

  private long writes;
  private long asked;
  private long reclaimed;
  private long failures;
  private long nanos;
  private long beganAt;

  ReclaimWriter(int thread, Group group) {
    this.thread = thread;
    this.group = group;
  }

  void begin(WriteReclaim request, int mostRetries, long now) {
    write = request;
    rest = request.pages();
    retries = mostRetries;
    beganAt = now;
    writes++;
    asked += request.pages();
  }

  void freed(long pages) {
    rest -= pages;
    reclaimed += pages;
  }

  void end(long now) {
    write = null;
    failures += rest > 0 ? 1 : 0;
    nanos += now - beganAt;
  }

  /** The totals at the present virtual time. */
  public Totals totals(long now) {
    return new Totals(
        writes,
        asked,
        reclaimed + (job == null ? 0 : job.reclaimed()),
        failures,
        nanos + (write == null ? 0 : now - beganAt),
        write != null);
  }
}
