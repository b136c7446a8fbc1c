package io.faultline.trace;

import java.io.IOException;

/**
 * What {@code valgrind --tool=lackey --trace-mem=yes} writes, after {@code lackey/lk_main.c} of
 * Valgrind 3.19: {@code I}, {@code L}, {@code S} or {@code M} (a load, then a store), the address
 * in hexadecimal digits, a comma and the size in bytes. Valgrind's own lines begin with {@code ==}
 * or {@code --} and the process.
 */
final class LackeyFormat implements TraceFormat {

  /** Above what any instruction accesses. */
  private static final int MOST = 1 << 16;

  @Override
  public String name() {
    return "lackey";
  }

  @Override
  public boolean recognises(byte[] head) {
    return TraceLines.begin(
        head,
        line ->
            line.take("==")
                ? line.decimal() >= 0 && line.take("==")
                : kind(line) && line.hexadecimal() >= 0 && line.take(','));
  }

  private static boolean kind(TraceLines line) {
    return (line.take('I') || line.take('L') || line.take('S') || line.take('M')) && line.blanks();
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_INSTRUCTIONS,
        "Threads are not recorded, so all accesses count as one thread.",
        "Mappings are not recorded, so code counts as anonymous memory. Each instruction reads its code page.");
    TraceLines line = new TraceLines(in);
    AssumedTime time = new AssumedTime(to);
    long process = -1;
    to.thread(1, 1);
    while (line.next()) {
      byte kind = line.peek();
      if (line.take("==") || line.take("--")) {
        process = ofOneProcess(line, process);
        continue;
      }
      if (!kind(line)) {
        throw wrong(line);
      }
      long address = line.hexadecimal();
      long size = line.take(',') ? line.decimal() : -1;
      if (kind == 'I') {
        time.instruction();
      }
      if (!line.ended() || !Addresses.access(to, address, size, MOST, kind == 'S' || kind == 'M')) {
        throw wrong(line);
      }
    }
  }

  private static long ofOneProcess(TraceLines line, long before) {
    long process = line.decimal();
    if (before >= 0 && process >= 0 && process != before) {
      throw line.wrong(
          "expected only lines of process "
              + before
              + " (--log-file=NAME.%p writes one file per process)");
    }
    return Math.max(before, process);
  }

  private static TraceError wrong(TraceLines line) {
    return line.wrong(
        "expected an access such as ' L 1ffeffe7e8,8' ("
            + Addresses.RIGHT
            + "; --log-file keeps the program's own output out of the trace)");
  }
}
