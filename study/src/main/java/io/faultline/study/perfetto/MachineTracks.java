package io.faultline.study.perfetto;

import io.faultline.actors.cpu.PressureReport;
import io.faultline.actors.machine.MachineObserver;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.machine.MachineView;
import io.faultline.actors.observe.LedgerEntry;
import io.faultline.actors.workload.OomKiller.Victim;
import io.faultline.config.hocon.Quantity;
import io.faultline.protocol.Span;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.Tracepoints.Topic;
import io.faultline.protocol.observation.Observation;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.Stamp;
import io.faultline.study.output.Version;
import io.faultline.study.perfetto.TraceWriter.Counter;
import io.faultline.study.perfetto.TraceWriter.Track;
import io.faultline.study.perfetto.TraceWriter.Unit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Puts what happens in a machine on the tracks of a trace. Time 0 starts the measured phase. */
final class MachineTracks implements MachineObserver {

  private final TraceWriter trace;
  private final Track machine;
  private final Counter memory;
  private final Counter compressed;
  private final Counter swap;
  private final LockTracks locks;
  private final List<ThreadTracks> threads = new ArrayList<>();
  private final Map<String, DeviceTracks> devices = new LinkedHashMap<>();
  private @Nullable HitFlows flows;
  private @Nullable MachineView seen;
  private boolean compresses;

  MachineTracks(TraceWriter trace) {
    this.trace = trace;
    machine = trace.group(ResultFiles.FIRST_TRACK);
    machine.describe();
    memory = machine.counter("memory in use", Unit.BYTES);
    compressed = machine.counter("memory of zswap and zram", Unit.BYTES);
    swap = machine.counter("swap in use", Unit.BYTES);
    locks = new LockTracks(machine);
  }

  @Override
  public List<Topic> topics() {
    return List.of(Topic.SPANS, Topic.LEDGER);
  }

  @Override
  public void begins(MachineView view) {
    seen = view;
    Map<String, Track> processes = new TreeMap<>();
    for (MachineView.ThreadName thread : view.threadNames()) {
      if (thread.process().isEmpty()) {
        threads.add(new ThreadTracks(machine, thread.name(), false));
      } else {
        Track process = processes.computeIfAbsent(thread.process(), trace::group);
        threads.add(new ThreadTracks(process, thread.process() + "." + thread.name(), true));
      }
    }
    flows = new HitFlows(trace, machine, threads);
    for (String name : view.devices()) {
      devices.put("device-" + name, new DeviceTracks(trace.group("device " + name), name));
    }
  }

  @Override
  public void observe(Observation observation) {
    if (observation instanceof LedgerEntry entry) {
      Objects.requireNonNull(flows).observe(entry);
    } else if (observation instanceof Span span) {
      // A span may have begun in the setup phase.
      draw(span, Math.max(0, span.nanos()), Math.max(0, span.endNanos()));
    }
  }

  private void draw(Span span, long from, long to) {
    if (span instanceof Span.Stalled stall && to > from) {
      threads.get(stall.thread()).stall(stall.cause(), from, to);
    } else if (span instanceof Span.Fault fault
        && fault.served() != Served.RESIDENT
        && trace.covers(from, to)) {
      threads
          .get(fault.thread())
          .fault(fault.place(), fault.page(), fault.faults(), fault.served(), from, to);
    } else if (span instanceof Span.Request request && trace.covers(from, to)) {
      Objects.requireNonNull(devices.get(request.actor()))
          .request(request.write(), request.firstPage(), request.size(), from, to);
    }
  }

  @Override
  public boolean atRest(long now, boolean last) {
    MachineView view = Objects.requireNonNull(seen);
    memory.set(now, bytes(view.usedPages()));
    swap.set(now, bytes(view.usedSlots()));
    compresses |= view.compressedPages() > 0;
    if (compresses) {
      compressed.set(now, bytes(view.compressedPages()));
    }
    int number = 0;
    for (DeviceTracks device : devices.values()) {
      device.queueDepth.set(now, view.requests(number++));
    }
    locks.atRest(now, view);
    trace.reached(now);
    return true;
  }

  /** Adds what the report knows: the kills, the pressure, the locks, and which run this was. */
  void end(MachineReport report) {
    Track kills = machine.track("kills");
    for (Victim victim : report.killed()) {
      kills.instant(
          Math.max(0, victim.atNanos()),
          new TrackEvent("kill " + victim.process())
              .with("killer", victim.killer().toString())
              .with("why", victim.why())
              .with("in_setup_phase", victim.atNanos() < 0)
              .with("resident_pages", victim.residentPages())
              .with("swapped_pages", victim.swappedPages()));
    }
    for (int scope = 0; scope < report.pressure().scopes().size(); scope++) {
      pressure(report, scope);
    }
    locks.end(report.locks(), report.virtualNanos(), trace.from());
    trace.flushCounters(report.virtualNanos());
    machine
        .track("run")
        .instant(
            trace.from(),
            new TrackEvent(report.experiment().name())
                .with("elapsed_ns", report.virtualNanos())
                .with("version", Version.number())
                .with("format", Stamp.FORMAT));
  }

  private void pressure(MachineReport report, int scope) {
    List<PressureReport.Sample> samples = report.pressure().scopes().get(scope).samples();
    if (samples.stream().allMatch(sample -> sample.someNanos() == 0)) {
      return;
    }
    String of = scope == 0 ? "" : ": " + report.experiment().groups().get(scope - 1).name();
    Counter some = machine.counter("pressure some" + of, Unit.PERCENT);
    Counter full = machine.counter("pressure full" + of, Unit.PERCENT);
    long apart = report.pressure().sampleNanos();
    for (int i = 0; i < samples.size(); i++) {
      long from = i * apart;
      long length = Math.max(1, Math.min(apart, report.virtualNanos() - from));
      some.set(from, 100.0 * samples.get(i).someNanos() / length);
      full.set(from, 100.0 * samples.get(i).fullNanos() / length);
    }
  }

  private static double bytes(long pages) {
    return (double) pages * Quantity.PAGE_BYTES;
  }
}
