package io.faultline.trace;

import java.io.IOException;
import java.util.List;

/**
 * What Pin's example tools write. {@code ManualExamples/pinatrace.cpp} has the instruction's
 * address, {@code R} or {@code W} and the address of the access; {@code
 * SimpleExamples/pinatrace.cpp} adds the size and the value. The last line, {@code #eof}, is
 * missing where only a part was kept.
 */
final class PinatraceFormat implements TraceFormat {

  @Override
  public String name() {
    return "pinatrace";
  }

  @Override
  public boolean recognises(byte[] head) {
    return AccessLines.order(head) == AccessLines.Order.PIN && !CsvFormat.namesColumns(head);
  }

  @Override
  public List<String> settings() {
    return List.of(TraceOptions.BASE);
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    AccessLines.read(in, to, AccessLines.Order.PIN);
    to.lacks("Instruction fetches are not recorded, so code pages are never accessed.");
  }
}
