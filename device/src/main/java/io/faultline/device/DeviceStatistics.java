package io.faultline.device;

/**
 * What a device has done, in requests after merging, pages of 4 KiB and virtual nanoseconds.
 * Written by the device's {@link DeviceQueue} alone; whoever made that may read it when the run is
 * over.
 */
public final class DeviceStatistics {

  long readRequests;
  long writeRequests;
  long pagesRead;
  long pagesWritten;
  int maxInFlight;

  private int waiting;
  private long waitingSince;
  private long waitedNanos;
  private long startedRequests;
  private long readErrors;
  private long writeErrors;

  int inService;
  private long busyNanos;
  private long busySince;
  final QueueDepth queueDepth = new QueueDepth();

  DeviceStatistics() {}

  /** So many more requests wait for their service. */
  void wait(int requests, long now) {
    waitedNanos = waitedNanos(now);
    waitingSince = now;
    waiting += requests;
  }

  /** What all requests have waited up to now, those that still wait included. */
  private long waitedNanos(long now) {
    return waitedNanos + waiting * (now - waitingSince);
  }

  void started(long now) {
    wait(-1, now);
    startedRequests++;
    if (inService++ == 0) {
      busySince = now;
    }
  }

  void failed(boolean write) {
    if (write) {
      writeErrors++;
    } else {
      readErrors++;
    }
  }

  void served(long now) {
    if (--inService == 0) {
      busyNanos += now - busySince;
    }
  }

  /** How many requests the device held in the course of time. */
  public QueueDepth queueDepth() {
    return queueDepth;
  }

  /**
   * Time during which at least one request was in service.
   *
   * @param now the virtual time up to which to count, not before the last event of the device
   */
  private long busyNanos(long now) {
    return inService == 0 ? busyNanos : busyNanos + now - busySince;
  }

  /**
   * What a device did in a part of a run.
   *
   * @param readRequests read requests submitted
   * @param writeRequests write requests submitted
   * @param pagesRead pages in the read requests
   * @param pagesWritten pages in the write requests
   * @param queueNanos time for which requests waited for their service in this part, summed
   * @param startedRequests requests whose service began
   * @param waiting requests that still wait at its end
   * @param busyNanos time during which at least one request was in service
   * @param elapsedNanos length of the part
   * @param maxInFlight most requests that the device held at once since the start of the run
   */
  public record Summary(
      long readRequests,
      long writeRequests,
      long pagesRead,
      long pagesWritten,
      long queueNanos,
      long startedRequests,
      int waiting,
      long busyNanos,
      long elapsedNanos,
      int maxInFlight,
      long readErrors,
      long writeErrors) {

    /** Mean length of a request in pages; 0 if there was none. */
    public double pagesPerRequest() {
      long requests = readRequests + writeRequests;
      return requests == 0 ? 0 : (double) (pagesRead + pagesWritten) / requests;
    }

    /** Mean time that a request waited for its service, in nanoseconds; 0 if there was none. */
    public double meanQueueNanos() {
      long requests = startedRequests + waiting;
      return requests == 0 ? 0 : (double) queueNanos / requests;
    }

    /** Share of the part during which the device was busy, 0 to 1. */
    public double utilisation() {
      return elapsedNanos == 0 ? 0 : (double) busyNanos / elapsedNanos;
    }
  }

  /** What has been done up to now, as a part of a run that began at its start. */
  public Summary upTo(long now) {
    return new Summary(
        readRequests,
        writeRequests,
        pagesRead,
        pagesWritten,
        waitedNanos(now),
        startedRequests,
        waiting,
        busyNanos(now),
        now,
        maxInFlight,
        readErrors,
        writeErrors);
  }

  /**
   * What has been done since an earlier moment.
   *
   * @param earlier what {@link #upTo} said then
   */
  public Summary since(Summary earlier, long now) {
    Summary all = upTo(now);
    return new Summary(
        all.readRequests - earlier.readRequests,
        all.writeRequests - earlier.writeRequests,
        all.pagesRead - earlier.pagesRead,
        all.pagesWritten - earlier.pagesWritten,
        all.queueNanos - earlier.queueNanos,
        all.startedRequests - earlier.startedRequests,
        all.waiting,
        all.busyNanos - earlier.busyNanos,
        all.elapsedNanos - earlier.elapsedNanos,
        all.maxInFlight,
        all.readErrors - earlier.readErrors,
        all.writeErrors - earlier.writeErrors);
  }
}
