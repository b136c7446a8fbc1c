package io.faultline.trace;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * libCacheSim's oracleGeneral, after its {@code
 * traceReader/customizedReader/oracle/oracleGeneralBin.h}: records of 24 bytes, little endian, with
 * a clock in seconds (4 bytes), an object (8), its size (4) and the number of the request that asks
 * for it next (8), which is -1 or the largest number if none does.
 */
final class OracleGeneralFormat implements TraceFormat {

  private static final int RECORD = 24;

  /** Above the requests of any trace. */
  private static final int REQUEST_BITS = 48;

  @Override
  public String name() {
    return "oracle-general";
  }

  @Override
  public boolean recognises(byte[] head) {
    TraceInput in = new TraceInput("", new ByteArrayInputStream(head));
    Requests requests = new Requests(in);
    try {
      while (in.has(RECORD)) {
        if (!requests.read()) {
          return false;
        }
      }
      return head.length >= RECORD;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_ACCESSES,
        "Each object counts as one page, regardless of its size.",
        "Threads and mappings are not recorded, so all accesses count as one thread in anonymous memory.",
        "Reads and writes are not distinguished, so all accesses count as reads.");
    Requests requests = new Requests(in);
    ObjectPages objects = new ObjectPages(to);
    to.thread(1, 1);
    while (in.hasRecord(RECORD)) {
      if (!requests.read()) {
        throw in.wrongRecord(
            RECORD,
            "request "
                + requests.count
                + " is not valid oracleGeneral: its time goes backwards, or the next request for its object is not later");
      }
      to.time(1);
      to.access(objects.of(requests.object), false);
    }
  }

  private static final class Requests {

    private final TraceInput in;
    private long count;
    private long clock;
    private long object;

    Requests(TraceInput in) {
      this.in = in;
    }

    /** Reads a request; false if it is none. */
    boolean read() {
      long before = clock;
      clock = in.readInt() & 0xffffffffL;
      object = in.readLong();
      in.readInt();
      long next = in.readLong();
      // counted from 0 by some writers, from 1 by others
      boolean later = next > count && next >>> REQUEST_BITS == 0;
      count++;
      return clock >= before && (later || next == -1 || next == Long.MAX_VALUE);
    }
  }
}
