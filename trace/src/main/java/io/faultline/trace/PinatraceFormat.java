package io.faultline.trace;

import java.io.IOException;

/**
 * What Pin's example tool writes, after {@code ManualExamples/pinatrace.cpp}: the instruction's
 * address, {@code R} or {@code W} and the address of the access. Its last line, {@code #eof}, is
 * missing where only a part was kept.
 */
final class PinatraceFormat implements TraceFormat {

  @Override
  public String name() {
    return "pinatrace";
  }

  @Override
  public boolean recognises(byte[] head) {
    return TraceLines.begin(head, line -> instruction(line) && line.readOrWrite() >= 0);
  }

  private static boolean instruction(TraceLines line) {
    return line.hexadecimal() != -1 && line.take(':') && line.blanks();
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_ACCESSES,
        "Threads and mappings are not recorded, so all accesses count as one thread in anonymous memory.",
        "Access sizes are not recorded, so no access crosses into the next page.",
        "Instruction fetches are not recorded, so code pages are never accessed.");
    TraceLines line = new TraceLines(in);
    to.thread(1, 1);
    while (line.next()) {
      int write = instruction(line) ? line.readOrWrite() : -1;
      long address = line.blanks() ? line.hexadecimal() : -1;
      to.time(1);
      if (write < 0 || !line.ended() || !Addresses.access(to, address, 1, 1, write == 1)) {
        throw line.wrong("expected an access such as '0x401136: R 0x7ffd5e8f1c20'");
      }
    }
  }
}
