package io.faultline.app.console;

import io.faultline.trace.TraceReading;
import io.faultline.trace.Traces;
import java.io.PrintWriter;
import java.util.List;
import java.util.OptionalInt;

/** Says how far the reading of a trace is, whichever command or experiment asks for it. */
public final class TraceProgress {

  private TraceProgress() {}

  /** Reports on all traces that this process reads from now on. */
  public static void show(PrintWriter err) {
    Traces.watch(reading -> of(err, reading)::close);
  }

  private static Progress of(PrintWriter err, TraceReading reading) {
    // No option of the command shortens the reading, and its runs may need their own warning.
    return Progress.start(
        err,
        new Progress.Work(
            "bytes",
            reading.size(),
            () -> Math.min(reading.bytes(), reading.size()),
            () -> "; " + reading.accesses() + " trace accesses read",
            OptionalInt.empty()),
        new LongWait(List.of()));
  }
}
