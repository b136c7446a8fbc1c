package io.faultline.trace;

import java.io.IOException;

/**
 * The traces of courses on operating systems (gcc, bzip, swim, sixpack): an address of 8
 * hexadecimal digits and {@code R} or {@code W}, as their exercises read them with {@code
 * fscanf("%x %c")}.
 */
final class CourseFormat implements TraceFormat {

  @Override
  public String name() {
    return "course";
  }

  @Override
  public boolean recognises(byte[] head) {
    return TraceLines.begin(
        head,
        line ->
            line.hexadecimal() >= 0 && line.blanks() && line.readOrWrite() >= 0 && line.ended());
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_ACCESSES,
        "Threads and mappings are not recorded, so all accesses count as one thread in anonymous memory.",
        "Access sizes are not recorded, so no access crosses into the next page.");
    TraceLines line = new TraceLines(in);
    to.thread(1, 1);
    while (line.next()) {
      long address = line.hexadecimal();
      int write = line.blanks() ? line.readOrWrite() : -1;
      to.time(1);
      if (write < 0 || !line.ended() || !Addresses.access(to, address, 1, 1, write == 1)) {
        throw line.wrong("expected an address and R or W, such as '31348900 W'");
      }
    }
  }
}
