package io.faultline.study.perfetto;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.Interleaving;
import io.faultline.config.hocon.Quantity;
import io.faultline.config.hocon.Section;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.StreamedFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The trace of one run, as {@code run --perfetto} writes it. */
public final class PerfettoFile {

  /** Perfetto's UI holds the whole trace in the memory of a browser tab. */
  private static final int MOST_EVENTS = 2_000_000;

  private record Open(OutputStream out, TraceWriter trace, MachineTracks tracks) {}

  private final StreamedFile file;
  private final boolean gzip;
  private final long from;
  private final long to;
  private final int mostEvents;
  private @Nullable Open open;

  /**
   * A file that can be written to, as far as can be told without doing so.
   *
   * @param from the start of the time range as it was typed, or null for that of the run
   * @param to its end, likewise
   * @throws ConfigError if the range is invalid, or the experiment cannot be traced
   */
  public PerfettoFile(
      String name, @Nullable String from, @Nullable String to, Experiment experiment) {
    this(name, from, to, experiment, MOST_EVENTS);
  }

  PerfettoFile(
      String name,
      @Nullable String from,
      @Nullable String to,
      Experiment experiment,
      int mostEvents) {
    if (experiment.interleaving() instanceof Interleaving.Parallel) {
      throw new ConfigError(
          "--perfetto cannot trace the interleaving parallel, whose events have no order. Use"
              + " fifo or shuffled.");
    }
    this.from = from == null ? 0 : nanos("--perfetto-from", from);
    this.to = to == null ? Long.MAX_VALUE : nanos("--perfetto-to", to);
    if (this.to <= this.from) {
      throw new ConfigError("--perfetto-to must be later than " + Quantity.ofNanos(this.from));
    }
    this.mostEvents = mostEvents;
    file = new StreamedFile("--perfetto", name, ResultFiles.PERFETTO);
    gzip = name.toLowerCase(Locale.ROOT).endsWith(".gz");
  }

  private static long nanos(String option, String typed) {
    BigInteger nanos = Quantity.nanos(typed);
    if (nanos == null || nanos.signum() < 0 || nanos.bitLength() >= Long.SIZE - 1) {
      throw new ConfigError(
          option + " must be a time such as 250ms or 2s, not " + Section.printable(typed));
    }
    return nanos.longValue();
  }

  /** Begins the file, and has a machine that has not run yet fill it. */
  public void follow(Machine machine) {
    try {
      OutputStream plain = file.open();
      OutputStream out = gzip ? new BufferedOutputStream(new GZIPOutputStream(plain)) : plain;
      TraceWriter trace = new TraceWriter(out, from, to, mostEvents);
      open = new Open(out, trace, new MachineTracks(trace));
      machine.watchedBy(open.tracks());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Completes the file and puts it in its place.
   *
   * @param err is told if the trace lacks what was asked for
   * @throws io.faultline.study.output.UnwritableOutput if it could not be written wholly
   */
  public void keep(MachineReport report, PrintWriter err) {
    Open written = Objects.requireNonNull(open);
    try {
      written.tracks().end(report);
      written.out().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    file.keep(note -> err.println("faultline: " + note));
    OptionalLong fullAt = written.trace().fullAt();
    if (from > report.virtualNanos()) {
      err.printf(
          "faultline: the Perfetto trace is empty, because the run ends at %s, before"
              + " --perfetto-from%n",
          millis(report.virtualNanos()));
    } else if (fullAt.isPresent() && fullAt.getAsLong() < report.virtualNanos()) {
      err.printf(
          Locale.ROOT,
          "faultline: the Perfetto trace ends at %s of %s, at its limit of %d events. For the next"
              + " part, use --perfetto-from %1$s%n",
          millis(fullAt.getAsLong()),
          millis(report.virtualNanos()),
          mostEvents);
    }
    err.flush();
  }

  /** Rounds down to microseconds, so that the next part leaves no gap. */
  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%d.%03dms", nanos / 1_000_000, nanos / 1000 % 1000);
  }
}
