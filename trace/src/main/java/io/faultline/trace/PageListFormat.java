package io.faultline.trace;

import java.io.IOException;

/**
 * A decimal page number a line: what libCacheSim reads as {@code txt} ({@code
 * traceReader/generalReader/txt.c}) and Caffeine's simulator as {@code lirs}.
 */
final class PageListFormat implements TraceFormat {

  @Override
  public String name() {
    return "page-list";
  }

  @Override
  public boolean recognises(byte[] head) {
    return TraceLines.begin(head, line -> line.decimal() >= 0 && line.ended());
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_ACCESSES,
        "Threads and mappings are not recorded, so all accesses count as one thread in anonymous memory.",
        "Reads and writes are not distinguished, so all accesses count as reads.");
    TraceLines line = new TraceLines(in);
    to.thread(1, 1);
    for (long page = nextPage(line); page >= 0; page = nextPage(line)) {
      to.time(1);
      to.access(page, false);
    }
  }

  /** The page of the next line; -1 at the end. */
  private static long nextPage(TraceLines line) throws IOException {
    long page = line.shortNumberLine();
    if (page < 0 && line.next()) {
      page = line.decimal();
      if (!line.ended() || page < 0 || page > Addresses.LAST_PAGE) {
        throw line.wrong(
            "expected a decimal page number (for addresses, add the first line 'address' to make the file CSV)");
      }
    }
    return page;
  }
}
