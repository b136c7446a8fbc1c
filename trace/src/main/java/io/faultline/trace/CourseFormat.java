package io.faultline.trace;

import java.io.IOException;
import java.util.List;

/**
 * The traces of courses on operating systems and computer architecture. The best known (gcc, bzip,
 * swim, sixpack) have an address of 8 hexadecimal digits and {@code R} or {@code W}; {@link
 * AccessLines} reads the other dialects too.
 */
final class CourseFormat implements TraceFormat {

  @Override
  public String name() {
    return "course";
  }

  @Override
  public boolean recognises(byte[] head) {
    AccessLines.Order order = AccessLines.order(head);
    return order != null
        && order != AccessLines.Order.PIN
        && !new LackeyFormat().recognises(head)
        && !CsvFormat.namesColumns(head);
  }

  @Override
  public List<String> settings() {
    return List.of(TraceOptions.BASE);
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    AccessLines.read(in, to, AccessLines.Order.ADDRESS_FIRST);
  }
}
