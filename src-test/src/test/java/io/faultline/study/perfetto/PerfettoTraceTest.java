package io.faultline.study.perfetto;

import static io.faultline.app.Typed.runMixed;
import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.actors.machine.LockReport;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.work.LockStat;
import io.faultline.app.Typed;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.study.perfetto.ParsedTrace.Event;
import io.faultline.study.perfetto.ParsedTrace.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The trace of {@code run --perfetto} agrees with the results of its run. */
@Tag("integration")
class PerfettoTraceTest {

  private static final String NEIGHBOURS =
      """
      machine.cpus = 2
      groups.g.memory-max = 1MiB
      devices.d.model = nvme
      swap.a { device = d, size = 16MiB }
      processes.p1 { group = g, vmas.v.pages = 400, tasks.seq { vma = v, pattern = sequential } }
      processes.p2 { group = g, vmas.v.pages = 400, tasks.rnd { vma = v, pattern = random } }
      """;

  private static final String KILLED =
      """
      init = none, push-out = false
      machine.memory = 8MiB
      devices.d.model = nvme
      swap.a { device = d, size = 1MiB }
      processes.p { vmas.v.pages = 4096, tasks.t { vma = v, pattern = sequential, write = true } }
      """;

  private static final String CONTENDED =
      """
      kernel = "4.9", init = none, push-out = false
      machine { cpus = 16, memory = 8MiB, cpu.model = server }
      devices.d.model = ramdisk
      swap.a { device = d, size = 32MiB }
      processes.p {
        copies = 16, vmas.v.pages = 192, tasks.t { vma = v, pattern = sequential, write = true }
      }
      """;

  @TempDir private Path directory;
  private final StringWriter err = new StringWriter();

  private Path file() {
    return directory.resolve("run.pftrace");
  }

  private MachineReport trace(String hocon, String from, int mostEvents) {
    Experiment experiment = ExperimentReader.text("traced", hocon).read();
    PerfettoFile trace = new PerfettoFile(file().toString(), from, null, experiment, mostEvents);
    Machine machine = new Machine(experiment);
    trace.follow(machine);
    MachineReport report = machine.run();
    trace.keep(report, new PrintWriter(err));
    return report;
  }

  private JsonNode run(String hocon, String... options) throws IOException {
    Path experiment = Files.writeString(directory.resolve("e.conf"), hocon);
    String[] arguments = new String[options.length + 4];
    List.of("run", experiment.toString(), "--format=json", "--event-hash").toArray(arguments);
    System.arraycopy(options, 0, arguments, 4, options.length);
    Typed typed = typed(arguments);
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return typed.json();
  }

  @Test
  void eachThreadOfKswapdHasATrackWithItsStalls() throws IOException {
    run(
        CONTENDED + "machine.cpus = 20, patches.kswapd-threads = 3",
        "--perfetto",
        file().toString());

    assertThat(new ParsedTrace(file()).named("kswapd reclaim").map(Event::track).distinct())
        .hasSize(3)
        .anyMatch(track -> track.contains("kswapd-2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"machine.vma-ra-enabled = false", "machine.vma-ra-enabled = true"})
  void eachSpentHitFlowsFromItsEarnerToItsSpenderAsInTheLedger(String setting) throws IOException {
    JsonNode summary = run(NEIGHBOURS + setting, "--perfetto", file().toString());
    ParsedTrace trace = new ParsedTrace(file());

    Map<Long, Event> earned = new HashMap<>();
    trace.named("hit").forEach(hit -> hit.flowsOut().forEach(flow -> earned.put(flow, hit)));
    Map<String, Long> flows = new HashMap<>();
    for (Event window : trace.named("window \\d+").toList()) {
      for (long flow : window.flowsIn()) {
        Event hit = Objects.requireNonNull(earned.remove(flow));
        assertThat(hit.from()).isLessThanOrEqualTo(window.from());
        assertThat(window.arguments().get("paid_by")).contains(hit.track());
        flows.merge(hit.track() + "/" + window.track(), 1L, Long::sum);
      }
    }
    assertThat(flows).isNotEmpty();
    for (String earner : List.of("p1.seq", "p2.rnd")) {
      for (String spender : List.of("p1.seq", "p2.rnd")) {
        String pair = earner + "/" + spender;
        assertThat(flows.getOrDefault(pair, 0L))
            .as(pair)
            .isEqualTo(summary.at("/ledger/earnedBySpentBy/" + pair).longValue());
      }
    }
    assertThat(trace.named("hit").count()).isEqualTo(summary.at("/vmstat/swap_ra_hit").longValue());
    assertThat(trace.named("major fault")).allMatch(fault -> fault.number("window", 0) > 0);
    assertThat(summary.get("eventHash").textValue())
        .isEqualTo(run(NEIGHBOURS + setting).get("eventHash").textValue());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        NEIGHBOURS,
        NEIGHBOURS + "zswap.enabled = true, machine.cpus = 1",
        NEIGHBOURS
            + "files.f { device = d, size = 2MiB }\n"
            + "processes.p1.tasks.map { file = f, access = map, pattern = random }",
        KILLED
      })
  void slicesAndCountersAddUpToTheResults(String hocon) throws IOException {
    MachineReport report = trace(hocon, "0", Integer.MAX_VALUE);
    ParsedTrace trace = new ParsedTrace(file());

    assertThat(trace.named(".* fault").mapToLong(fault -> fault.number("faults", 1)).sum())
        .isEqualTo(report.vmstat().get(VmstatItem.PGFAULT));
    assertThat(trace.named("major fault").count())
        .isEqualTo(report.vmstat().get(VmstatItem.PGMAJFAULT));
    assertThat(trace.named("read|write").count())
        .isEqualTo(report.devices().get(0).statistics().startedRequests());
    assertThat(
            trace
                .named(".* reclaim|.* refault|memory.high")
                .mapToLong(stall -> stall.to() - stall.from())
                .sum())
        .isEqualTo(report.pressure().taskStallNanos().stream().mapToLong(n -> n).sum());
    assertThat(trace.named("kill .*").map(Event::from).toList())
        .isEqualTo(report.killed().stream().map(victim -> Math.max(0, victim.atNanos())).toList())
        .hasSizeGreaterThanOrEqualTo(hocon.equals(KILLED) ? 1 : 0);
    assertThat(trace.counter("swap in use").stream().map(Value::value))
        .last()
        .isEqualTo(4096.0 * report.areas().get(0).used());
    assertThat(trace.counter("pressure some")).anyMatch(value -> value.value() > 0);
    assertThat(trace.counter("d queue depth").stream().anyMatch(value -> value.value() > 0))
        .isEqualTo(trace.named("read|write").findAny().isPresent());
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void theCountersOfLocksAndShootdownsAddUpToTheirTotals() throws IOException {
    LockReport locks = trace(CONTENDED, "0", Integer.MAX_VALUE).locks();
    ParsedTrace trace = new ParsedTrace(file());

    assertThat(locks.waitNanos()).isPositive();
    for (LockStat stat : locks.classes()) {
      List<Value> spinning =
          trace.counter(
              (stat.lock().sleeps() ? "Threads sleeping: " : "CPUs spinning: ")
                  + stat.lock().word());
      assertThat(spinning.isEmpty()).isEqualTo(stat.waitNanos() == 0);
      assertThat(Math.round(integral(spinning))).isEqualTo(stat.waitNanos());
      assertThat(trace.named(stat.lock().word()).mapToLong(all -> all.number("wait_ns", 0)).sum())
          .isEqualTo(stat.waitNanos());
    }
    assertThat(Math.round(integral(trace.counter("TLB shootdowns")) / 1e9))
        .isPositive()
        .isEqualTo(locks.shootdowns().count());
  }

  private static double integral(List<Value> values) {
    double sum = 0;
    for (int i = 1; i < values.size(); i++) {
      sum += values.get(i - 1).value() * (values.get(i).nanos() - values.get(i - 1).nanos());
    }
    return sum;
  }

  @Test
  void aTimeRangeHasTheEventsThatTouchItAndTheValuesAtItsStart() throws IOException {
    Path part = directory.resolve("part.pftrace.gz");
    run(NEIGHBOURS, "--perfetto", file().toString());
    run(NEIGHBOURS, "--perfetto=" + part, "--perfetto-from=2ms", "--perfetto-to=4ms");
    ParsedTrace range = new ParsedTrace(part);

    assertThat(range.named(".* fault").toList())
        .isNotEmpty()
        .isEqualTo(
            new ParsedTrace(file())
                .named(".* fault")
                .filter(fault -> fault.to() >= 2_000_000 && fault.from() <= 4_000_000)
                .toList());
    assertThat(range.values).allMatch(at -> at.nanos() >= 2_000_000 && at.nanos() <= 4_000_000);
    assertThat(range.counter("memory in use").get(0).nanos()).isEqualTo(2_000_000);
  }

  @Test
  void aTraceEndsAtItsLimitAndSaysHowToGetTheNextPart() throws IOException {
    trace(NEIGHBOURS, "0", 500);
    ParsedTrace trace = new ParsedTrace(file());

    assertThat(trace.events.size() + trace.values.size()).isBetween(500, 700);
    assertThat(err.toString().strip())
        .matches(".* ends at (\\S+ms) of .* limit of 500 events.* --perfetto-from \\1");
  }

  @Test
  void aFaultThatBeginsBeforeTheLastOneEndsDoesNotOverlapIt() throws IOException {
    try (OutputStream out = Files.newOutputStream(file())) {
      ThreadTracks job =
          new ThreadTracks(new TraceWriter(out, 0, 100, 100).group("b"), "b.0", true);
      job.fault("b.0", 7, 1, Served.MINOR, 10, 30);
      job.fault("b.0", 0, 1, Served.MINOR, 20, 40);
    }

    assertThat(new ParsedTrace(file()).events).extracting(Event::from).containsExactly(10L, 30L);
  }

  @Test
  void theJobsOfABuildHaveSlicesThatDoNotOverlap() throws IOException {
    trace(
        """
        machine.cpus = 2
        groups.g.memory-max = 3MiB
        devices.d.model = nvme
        swap.a { device = d, size = 32MiB }
        builds.b { group = g, jobs = 3, units = 8, cpu = 5ms, pages = 400, bursts = 4, revisits = 100 }
        """,
        "0s",
        1_000_000);

    assertThat(new ParsedTrace(file()).named("major fault")).isNotEmpty();
  }

  @Test
  void aRangeAfterTheEndOfTheRunIsReported() {
    trace(NEIGHBOURS, "100s", 500);

    assertThat(err.toString()).contains("the Perfetto trace is empty, because the run ends at");
  }

  @Test
  void theEventLogIsTheSameBesideATrace() throws IOException {
    Path alone = directory.resolve("alone.jsonl");
    Path beside = directory.resolve("beside.jsonl");
    run(NEIGHBOURS, "--events=" + alone);
    run(NEIGHBOURS, "--events=" + beside, "--perfetto=" + file());

    assertThat(Files.mismatch(alone, beside)).isEqualTo(-1);
  }

  @ParameterizedTest
  @CsvSource({
    "--perfetto-from=1ms, need --perfetto FILE",
    "--perfetto=FILE --perfetto-from=soon, must be a time such as",
    "--perfetto=FILE --perfetto-from=2s --perfetto-to=1s, must be later than",
    "--perfetto=FILE --events=FILE, must name different files",
    "--perfetto=FILE/a --events=FILE, neither may be inside the other",
    "--perfetto=FILE --events=FILE/a, neither may be inside the other",
    "--perfetto=FILE/summary.json --out=FILE, a file that --out also writes",
    "--perfetto=FILE --out=FILE, not a directory that --out needs",
    "--perfetto=FILE --interleaving=parallel, Use fifo or shuffled"
  })
  void aMistakeGetsOneLineAndLeavesNoFile(String options, String message) {
    Typed typed = runMixed(options.replace("FILE", file().toString()).split(" ", -1));

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains(message).hasLineCount(1);
    assertThat(directory).isEmptyDirectory();
  }
}
