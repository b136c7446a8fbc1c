package io.faultline.trace;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import io.faultline.trace.Recording.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shared memory and tmpfs in traces, from the events to the answer of a run. */
class SharedMemoryTest {
  private static final int FILE = 7;
  private static final int PAGES = 400;

  @TempDir private Path directory;
  private final TraceWriter program =
      TraceWriter.ofVersion3("charged").findsShmem(FILE, false, "/dev/shm/a");

  private Trace read(TraceWriter writer) throws IOException {
    return Traces.read(writer.save(directory), null);
  }

  private List<String> steps(String thread) throws IOException {
    return TraceSteps.of(read(program), thread);
  }

  private static long[] range(long first, long count) {
    return LongStream.range(first, first + count).toArray();
  }

  @Test
  void pagesSurviveUnmappingAndAreTheSameInAllProcesses() throws IOException {
    program
        .mapsShmem(FILE, true, 100, 4, 0)
        .writes(100, 102)
        .discards(100, 4)
        .unmaps(100, 4)
        .exits();
    program
        .process(2)
        .started()
        .findsShmem(FILE, true, "/dev/shm/renamed")
        .mapsShmem(FILE, true, 500, 2, 2)
        .reads(500);

    assertThat(steps("main")).containsExactly("a w0 w2");
    assertThat(steps("process")).endsWith("a r2");
    assertThat(read(program).peakPages()).isEqualTo(2);
    assertThat(read(program).lacks()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"name descriptor mapping", "descriptor mapping name", "mapping name descriptor"})
  void theLastReferenceFreesAFile(String order) throws IOException {
    program.opensShmem(FILE, 3).mapsShmem(FILE, true, 100, 2, 0).writes(100, 101);
    for (String reference : order.split(" ", -1)) {
      assertThat(steps("main")).containsExactly("a w0 w1");
      switch (reference) {
        case "name" -> program.unlinksShmem(FILE);
        case "descriptor" -> program.closes(3);
        default -> program.unmaps(100, 2);
      }
    }

    assertThat(steps("main")).containsExactly("a w0 w1", "a gives back 0-1");
  }

  @Test
  void aForkInheritsDescriptorsAndFreesAFileAfterItsLastUse() throws IOException {
    program.opensShmem(FILE, 3).unlinksShmem(FILE).process(2).forkedFrom(1);
    program.process(1).writesShmem(FILE, 0, 2).closes(3).process(2).exits();

    assertThat(steps("process")).containsExactly("waits for 2 of main", "a gives back 0-1");
  }

  @Test
  void aHoleIsFilledByAFaultButNotByARead() throws IOException {
    program
        .writesShmem(FILE, 0, 200)
        .punchesShmem(FILE, 3, 1L << 40)
        .mapsShmem(FILE, true, 100, 9, 1)
        .removes(100, 1);
    program
        .readsShmem(FILE, 0, 200, 2)
        .reads(100)
        .readsShmem(FILE, 0, 200, 3)
        .writesShmem(FILE, 200, 198);

    assertThat(steps("main"))
        .containsSequence(
            "a gives back 3-397",
            "a gives back 1-1",
            "a by calls r0 r2",
            "a r1",
            "a by calls r0 r1 r2");
    assertThat(read(program).peakPages()).isEqualTo(3 + 198);
  }

  @Test
  void aPrivateMappingCopiesThePageOfTheFileAtTheFirstWrite() throws IOException {
    program
        .mapsShmem(FILE, false, 100, 2, 0)
        .reads(100)
        .writes(101, 101)
        .discards(100, 2)
        .reads(101);

    assertThat(steps("main"))
        .containsExactly("a r0", "a by calls r1", "a-data w0 w0", "a-data gives back 0-0", "a r1");
    assertThat(read(program).mappings())
        .extracting(TraceMapping::anonymous)
        .containsExactly(false, true);
  }

  @ParameterizedTest
  @CsvSource({"charged, 6, 1", "cached, 1, 0"})
  void anExistingFileCountsUnlessFilesAreCached(String files, int peak, int notes)
      throws IOException {
    TraceWriter writer =
        TraceWriter.ofVersion3(files).findsShmem(1, true, "/tmp/old").readsShmem(1, 0, 5, 5);
    Trace trace = read(writer.findsShmem(2, false, "/tmp/new").writesShmem(2, 0, 1));

    assertThat(trace.peakPages()).isEqualTo(peak);
    assertThat(trace.lacks())
        .hasSize(notes)
        .allMatch(note -> note.contains("existed before the trace"));
  }

  @Test
  void thousandsOfSmallFilesShareOneMappingAndASampleStaysShmem() throws IOException {
    for (int id = 10; id < 5000; id++) {
      program.findsShmem(id, false, "/tmp/" + id).writesShmem(id, 0, 1);
    }

    assertThat(SampledTrace.of(read(program), 0.5, Long.MAX_VALUE).mappings())
        .hasSize(MappingLayout.MOST_CHARGED_FILES + 1)
        .allMatch(mapping -> mapping.shmem() && mapping.persists());
  }

  @Test
  void sharedAnonymousMemoryOfFormat1UsesTheGlobalCounter() throws IOException {
    TraceWriter old =
        new TraceWriter()
            .maps(Kind.SHARED_ANONYMOUS, 0, PAGES)
            .writes(range(0, PAGES))
            .discards(0, PAGES)
            .reads(range(0, PAGES));

    assertThat(typed("run", old.save(directory).toString(), "--set", "kernel=7.3").out())
        .contains("Faults on tmpfs use cluster readahead")
        .doesNotContain("each VMA has");
  }

  private JsonNode run(String workload) throws IOException {
    String machine =
        "machine { memory = 64MiB, cpus = 1 }, groups.g.memory-max = 800KiB, init = none, push-out = false, devices.d.model = nvme, swap.a { device = d, size = 8MiB }, processes.p.group = g\n";
    Typed typed =
        typed(
            "run",
            Files.writeString(directory.resolve("e.conf"), machine + workload).toString(),
            "--format",
            "json");
    assertThat(typed.out()).as(typed.err()).isNotEmpty();
    return typed.json();
  }

  private String traced() throws IOException {
    return "processes.p.trace = \"%s\"\n".formatted(program.save(directory));
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReplayHasTheCountersOfAStatedObject(boolean mapped) throws IOException {
    program.mapsShmem(FILE, true, 0, PAGES, 0);
    for (int pass = 0; pass < 3; pass++) {
      if (mapped) {
        program.writes(range(0, PAGES));
      } else {
        program.writesShmem(FILE, 0, PAGES);
      }
    }
    JsonNode stated =
        run("objects.o { pages = 400, group = g, populate = false }, processes.p.tasks.t { object = o, pages = 400, pattern = sequential, write = true, accesses = 1200"
                + (mapped ? ", access = map }" : " }"))
            .get("vmstat");

    assertThat(run(traced()).get("vmstat")).isEqualTo(stated);
    assertThat(stated.get("swap_ra_hit").asLong()).isPositive();
    assertThat(stated.get("pgmajfault").asLong() > 0).isEqualTo(mapped);
  }

  @Test
  void theAnswerCountsSwapInsOfSystemCallsAsSwapReads() throws IOException {
    program.writesShmem(FILE, 0, PAGES).readsShmem(FILE, 0, PAGES, PAGES);
    JsonNode causes = run(traced()).at("/answer/causes");

    assertThat(causes.at("/0/words").asText())
        .contains("0 major faults and", "swap-ins in system calls");
    assertThat(causes.at("/0/nanos").asLong()).isPositive();
    assertThat(causes.at("/1/events").asLong()).isZero();
    assertThat(causes.at("/4/nanos").asLong()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, 2", "false, 1"})
  void onlyAFileWithANameKeepsItsPagesAfterAKill(boolean named, int kills) throws IOException {
    program.maps(Kind.HEAP, 2000, 10).writes(range(2000, 10));
    program.mapsShmem(FILE, true, 0, PAGES, 0).writes(range(0, PAGES));
    if (!named) {
      program.unlinksShmem(FILE);
    }
    Path later = new TraceWriter().maps(Kind.HEAP, 0, 100).writes(range(0, 100)).save(directory);
    JsonNode run =
        run(
            traced()
                + "groups.g.swap-max = 0, processes.q { group = g, start = 1s, trace = \"%s\" }"
                    .formatted(later));

    assertThat(run.at("/vmstat/oom_kill").asInt()).isEqualTo(kills);
  }

  @Test
  void damagedEventsAreRefused() {
    assertThatThrownBy(() -> read(TraceWriter.ofVersion3("charged").writesShmem(9, 0, 1)))
        .hasMessageContaining("shmem file 9 is used before it has a name");
    assertThatThrownBy(() -> read(TraceWriter.ofVersion3("charged").event(19, 2, 1)))
        .hasMessageContaining("invalid range of descriptors");
    assertThatThrownBy(() -> read(program.readsShmem(FILE, 0, 1L << 40, 0)))
        .hasMessageContaining("more than 2 GiB");
    assertThatThrownBy(() -> read(TraceWriter.ofVersion2("charged").closes(1)))
        .hasMessageContaining("unknown event code 19");
  }

  /** {@code -Dfaultline.test.update=true} writes the file. */
  @Test
  void theTraceOfRandomExperimentsHasTwoProcessesThatShareMemory() throws IOException {
    program.maps(Kind.HEAP, 2000, 1).writes(2000);
    program
        .maps(Kind.SHARED_ANONYMOUS, 0, 150)
        .mapsShmem(FILE, false, 1000, 100, 0)
        .unlinksShmem(FILE);
    program.writesShmem(FILE, 0, 100).process(2).forkedFrom(1).writes(2000);
    for (int turn = 0; turn < 4; turn++) {
      program
          .process(1 + turn % 2)
          .writes(range(0, 150))
          .readsShmem(FILE, 0, 100, 100)
          .writes(range(1000, 20))
          .removes(30L * turn, 40)
          .reads(range(0, 150));
    }
    program.exits().process(1).exits();
    Path stored = Path.of("src/test/resources/cases/shared-memory.trace");
    if (Boolean.getBoolean("faultline.test.update")) {
      Files.write(stored, program.bytes());
    }

    assertThat(stored).hasBinaryContent(program.bytes());
  }
}
