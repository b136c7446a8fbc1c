package io.faultline.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What tools/trace records of small programs, against what they did. Needs Valgrind and gcc. The
 * trace is read by a decoder of this test's own, written from the format alone.
 */
@Tag("system")
class TraceToolTest {

  private static final Path TOOL = Path.of("../tools/trace/trace").toAbsolutePath().normalize();

  private static final String ESTIMATED =
      "trace: the system time was measured under Valgrind, and the user time is estimated\n";
  private static final String SECOND_RUN =
      "trace: running sh a second time, without Valgrind, to measure its CPU time (--twice)\n";

  /** The events of the format, each at its code, with the number of their fields; then accesses. */
  private enum Kind {
    START(0),
    FORKED(1),
    THREAD(1),
    MAP(4),
    UNMAP(2),
    DISCARD(2),
    MOVE(3),
    THREAD_END(0),
    SLEPT(0),
    WAITED(1),
    EXIT(0),
    TIME(1),
    SYSTEM(1),
    SLEEP(1),
    FILE_NAME(1),
    FILE_READ(3),
    FILE_WRITE(3),
    SHMEM(3),
    SHMEM_OPEN(2),
    CLOSE(2),
    SHMEM_MAP(5),
    SHMEM_READ(4),
    SHMEM_WRITE(3),
    SHMEM_PUNCH(3),
    SHMEM_LINK(2),
    REMOVE(2),
    READ(1),
    WRITE(1);

    private final int fields;

    Kind(int fields) {
      this.fields = fields;
    }
  }

  /** A record of the trace; the time is the instructions of its process up to here. */
  private record Event(
      long process, long thread, long time, Kind kind, List<Long> fields, String name) {}

  private record Ended(int status, String out, String error) {}

  private Path directory;

  @BeforeEach
  void workWhereTheNameHasASpace(@TempDir Path temporary) throws IOException {
    directory = Files.createDirectory(temporary.resolve("a directory"));
    Files.createFile(directory.resolve("in"));
  }

  @Test
  void whatIsMappedUsedAndGivenBackIsToldInOrder() throws Exception {
    long[] pages =
        record(
            """
            char *p = mmap(0, 11 * 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            for (int i = 0; i < 10; i++) p[i * 4096] = 1;
            madvise(p + 2 * 4096, 2 * 4096, MADV_DONTNEED);
            (void)*(volatile char *)(p + 2 * 4096);
            char *behind = p + 10 * 4096; /* so that p cannot grow where it is */
            char *shared = mmap(behind, 4096, 3, MAP_SHARED | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
            char *moved = mremap(p, 10 * 4096, 4000 * 4096, MREMAP_MAYMOVE);
            *(volatile long *)(moved + 4096 - 4) = 5;
            munmap(moved, 4000 * 4096);
            printf("%ld %ld %ld", PAGE(p), PAGE(shared), PAGE(moved));
            """);

    List<Event> rest = after(events(), Kind.MAP, 0, pages[0], 11, 0);
    for (int i = 0; i < 10; i++) {
      rest = after(rest, Kind.WRITE, pages[0] + i);
    }
    rest = after(rest, Kind.DISCARD, pages[0] + 2, 2);
    rest = after(rest, Kind.READ, pages[0] + 2);
    rest = after(rest, Kind.MAP, 5, pages[1], 1, 0);
    rest = after(rest, Kind.MOVE, pages[0], 10, pages[2]);
    rest = after(rest, Kind.MAP, 0, pages[2] + 10, 3990, 0);
    rest = after(rest, Kind.WRITE, pages[2]);
    rest = after(rest, Kind.WRITE, pages[2] + 1);
    rest = after(rest, Kind.UNMAP, pages[2], 4000);
    assertThat(after(rest, Kind.EXIT)).isEmpty();
  }

  @Test
  void theProgramItsLibrariesItsHeapAndItsStackAreMapped() throws Exception {
    record(
        """
        char big[100 * 4096];
        memset(big, 1, sizeof big);
        char *heap = malloc(5000);
        heap[0] = 1;
        printf("%ld %ld", PAGE(big), PAGE(heap));
        """);

    List<Event> maps = events().stream().filter(event -> event.kind == Kind.MAP).toList();
    assertThat(maps).extracting(Event::name).contains(directory.resolve("program").toString());
    assertThat(maps).extracting(Event::name).anyMatch(name -> name.endsWith("/libc.so.6"));
    assertThat(maps).extracting(map -> map.fields.get(0)).contains(3L, 4L);
    for (Event access : accesses(events())) {
      assertThat(maps).as("%s", access).anyMatch(map -> holds(map, access.fields.get(0)));
    }
  }

  @Test
  void aThreadHasItsOwnRecordsAndWhoWaitedForItSlept() throws Exception {
    long[] pages =
        record(
            """
            place = mmap(0, 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            pthread_t thread;
            pthread_create(&thread, 0, write_place, 0);
            pthread_join(thread, 0);
            printf("%ld", PAGE(place));
            """);

    List<Event> rest = after(events(), Kind.THREAD, 2);
    List<Event> written = after(rest, Kind.WRITE, pages[0]);
    assertThat(rest.get(rest.size() - written.size() - 1).thread).isEqualTo(2);
    rest = after(written, Kind.THREAD_END);
    assertThat(after(rest, Kind.THREAD, 1).get(0).kind).isEqualTo(Kind.SLEPT);
  }

  @Test
  void aForkHasRecordsOfItsOwnAndItsParentWaitsForItsEnd() throws Exception {
    long[] pages =
        record(
            """
            place = mmap(0, 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            *place = 1;
            pid_t child = fork();
            if (child == 0) { *place = 2; _exit(3); }
            wait(0);
            printf("%ld %d %d", PAGE(place), getpid(), child);
            """);
    long parent = pages[1];
    long child = pages[2];

    List<Event> rest = after(events(), Kind.FORKED, parent);
    rest = after(rest, Kind.WRITE, pages[0]);
    rest = after(rest, Kind.EXIT);
    rest = after(rest, Kind.WAITED, child);
    assertThat(rest).extracting(Event::process).containsOnly(parent);
    assertThat(accesses(events())).extracting(Event::process).containsOnly(parent, child);
  }

  @Test
  void aRepeatedStoreTakesTheTimeOfItsBytesNotOfItsRounds() throws Exception {
    long[] pages =
        record(
            """
            char *p = mmap(0, 1000 * 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            void *at = p;
            long bytes = 1000 * 4096;
            __asm__ volatile("rep stosb" : "+D"(at), "+c"(bytes) : "a"(1) : "memory");
            printf("%ld", PAGE(p));
            """);

    List<Event> stores =
        accesses(events()).stream()
            .filter(event -> event.kind == Kind.WRITE)
            .filter(event -> event.fields.get(0) - pages[0] >= 0)
            .filter(event -> event.fields.get(0) - pages[0] < 1000)
            .toList();
    assertThat(stores).hasSize(1000);
    assertThat(stores.get(999).time - stores.get(0).time).isBetween(999 * 128L, 999 * 128L + 9);
  }

  @Test
  void onlyAnInstructionThatReadsAndWritesIsTwoWritesAtOnce() throws Exception {
    long[] pages =
        record(
            """
            volatile char *p = mmap(0, 64 * 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            unsigned random = 1;
            for (int i = 0; i < 100000; i++) {
              random = random * 1103515245 + 12345;
              volatile char *a = p + (random >> 8) % 64 * 4096;
              volatile char *b = p + (random >> 14) % 64 * 4096;
              volatile char *c = p + (random >> 20) % 64 * 4096;
              *a = 1; *b; *c; *a = 1;
            }
            printf("%ld", PAGE(p));
            """);

    Event before = null;
    for (Event access : accesses(events())) {
      long page = access.fields.get(0);
      if (before != null && page >= pages[0] && page < pages[0] + 64) {
        assertThat(access.kind == Kind.WRITE && access.equals(before)).as("%s", access).isFalse();
      }
      before = access;
    }
  }

  @Test
  void everyUseOfTwoPagesInTurnIsRecordedIfAskedFor() throws Exception {
    compile(
        """
        char *p = mmap(0, 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        __asm__ volatile(
          ".p2align 8; mov $100000, %%ecx; 1: dec %%ecx; jnz 1b;"
          "mov $1000, %%ecx; lea 3f(%%rip), %%rax; 2: movb $1, (%0); jmp *%%rax; 3: dec %%ecx; jnz 2b"
          : : "r"(p) : "eax", "ecx", "memory");
        printf("%ld", PAGE(p));
        """);

    Ended ended = run(TOOL.toString(), "--every", "--out", "t", "--", "./program");

    Event write = new Event(0, 0, 0, Kind.WRITE, List.of(Long.parseLong(ended.out)), "");
    assertThat(events())
        .filteredOn(event -> event.kind == write.kind && event.fields.equals(write.fields))
        .hasSize(1000);
  }

  @Test
  void anInterruptedProgramLeavesItsTrace() throws Exception {
    compile("place = malloc(1); kill(0, SIGINT); for (;;) *place = 1;");

    Ended ended = run("setsid", "-w", TOOL.toString(), "--out", "t", "--", "./program");

    assertThat(ended).isEqualTo(new Ended(128 + 2, "", ESTIMATED));
    assertThat(events()).last().extracting(Event::kind).isEqualTo(Kind.EXIT);
  }

  @Test
  void inputOutputAndStatusAreTheProgramsAndNoFileIsOverwritten() throws Exception {
    Files.writeString(directory.resolve("in"), "some words");
    String[] command = {
      TOOL.toString(), "--once", "--out", "t", "sh", "-c", "cat; echo no >&2; exit 7"
    };

    assertThat(run(command)).isEqualTo(new Ended(7, "some words", "no\n" + ESTIMATED));
    byte[] trace = Files.readAllBytes(directory.resolve("t"));
    Ended again = run(command);
    assertThat(again.status).isEqualTo(2);
    assertThat(again.error).isEqualTo("trace: t already exists. Choose another file with --out.\n");
    assertThat(directory.resolve("t")).hasBinaryContent(trace);
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith("t"))).hasSize(1);
    }
  }

  @Test
  void aFileThatAppearsMeanwhileStaysAndSoDoesTheTrace() throws Exception {
    Ended ended = run(TOOL.toString(), "--out", "t", "sh", "-c", "echo mine >t");

    assertThat(ended.status).isEqualTo(2);
    assertThat(directory.resolve("t")).hasContent("mine");
    String trace = ended.error.substring(ended.error.indexOf("was saved as ") + 13).strip();
    assertThat(Traces.read(directory.resolve(trace), null).accesses()).isPositive();
  }

  @Test
  void theTimesOfAllProcessesAddUpToTheSecondsThatAreGiven() throws Exception {
    compile("if (fork() == 0) memset(malloc(99999), 1, 99999); else wait(0);");

    run(TOOL.toString(), "--seconds", "2", "--out", "t", "--", "./program");

    List<TraceThread> threads = Traces.read(directory.resolve("t"), null).threads();
    assertThat(threads).hasSize(2);
    assertThat(threads.stream().mapToLong(TraceThread::nanos).sum())
        .isBetween(1_999_000_000L, 2_001_000_000L);
  }

  @Test
  void aProgramThatGivesUpItsRightsAndStartsAnotherIsStillRecorded() throws Exception {
    String[] alone = {"setpriv", "--reuid=1", "--clear-groups", TOOL.toString(), "--help"};
    assumeThat(run(alone).status).as("root may, and others reach the tool").isZero();

    assertThat(run(TOOL.toString(), "--out", "t", "setpriv", "--reuid=1", "--clear-groups", "true"))
        .isEqualTo(new Ended(0, "", ESTIMATED));
  }

  @Test
  void aTraceIsPrivateFromItsStartAndLacksTheArguments() throws Exception {
    String modes = "umask; stat -c %a t.*.part t.*.body tmp/*/pipe tmp/*/packed tmp/*/total";
    Files.createDirectory(directory.resolve("tmp"));

    Ended ended =
        run(
            "sh",
            "-c",
            "umask 002 && TMPDIR=$PWD/tmp exec \"$0\" --out t -- sh -c \"$1\" --password=mock",
            TOOL.toString(),
            modes);

    assertThat(ended).isEqualTo(new Ended(0, "0002\n" + "600\n".repeat(5), ESTIMATED));
    assertThat(run("stat", "-c", "%a", "t").out).isEqualTo("600\n");
    assertThat(run("sh", "-c", "(zstd -dc t || gzip -dc t) | grep -ae ^program: -e =mock").out)
        .isEqualTo("program: sh\n");
  }

  @Test
  void theLauncherNamesTheTraceAfterTheProgramAndForwardsAnInterrupt() throws Exception {
    String launcher = TOOL.resolve("../../../faultline").normalize().toString();

    Ended ended =
        run(
            "env",
            "--default-signal=INT", // a build that runs in the background ignores it
            "setsid",
            "-w",
            launcher,
            "trace",
            "--seconds=1",
            "--",
            "/bin/sh",
            "-c",
            "trap 'exit 9' INT; kill -INT $PPID; while :; do :; done");

    assertThat(ended)
        .isEqualTo(
            new Ended(
                9,
                "",
                "trace: the CPU time of 1 s was given with --seconds\ntrace: wrote ./sh.trace\n"));
    assertThat(directory.resolve("sh.trace")).isNotEmptyFile();
  }

  @Test
  void anOptionIsNotTakenForTheNameOfTheTrace() throws Exception {
    assertThat(run(TOOL.toString(), "--out", "--every", "true").error)
        .isEqualTo(
            "trace: --out needs a file name, but --every looks like an option. For a file"
                + " of that name, write ./--every\n");
  }

  @Test
  void aSleepIsRecordedOnceAndNotByThoseWhoWaitForIt() throws Exception {
    record(
        """
        if (fork() == 0) {
          pthread_t thread;
          pthread_create(&thread, 0, nap, 0);
          pthread_join(thread, 0);
          _exit(0);
        }
        printf("%d", wait(0));
        """);

    List<Event> sleeps = events().stream().filter(event -> event.kind == Kind.SLEEP).toList();
    assertThat(sleeps).filteredOn(sleep -> sleep.thread == 2).hasSize(1);
    assertThat(sleeps)
        .filteredOn(sleep -> sleep.thread == 1)
        .allMatch(sleep -> sleep.fields.get(0) < 200_000_000);
    assertThat(sleeps).allMatch(sleep -> sleep.fields.get(0) <= 200_050_000);
  }

  @Test
  void aThreadThatSleepsWhileAnotherComputesRecordsNoSleep() throws Exception {
    long[] pages =
        record(
            """
            pthread_t thread;
            place = mmap(0, 2 * 4096, 3, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
            pthread_create(&thread, 0, tick, 0);
            place[0] = 1;
            for (volatile int i = 0; i < 5000000; i++) {}
            place[4096] = 1;
            printf("%ld", PAGE(place));
            """);

    List<Event> rest = after(events(), Kind.WRITE, pages[0]);
    int later = after(rest, Kind.WRITE, pages[0] + 1).size();
    assertThat(rest.subList(0, rest.size() - later)).noneMatch(event -> event.kind == Kind.SLEEP);
  }

  @Test
  void dataFilesAreChargedAndCodeIsNot() throws Exception {
    Files.write(directory.resolve("data"), new byte[10 * 4096]);
    record(
        """
        static char bytes[8192];
        int data = open("data", O_RDONLY);
        lseek(data, 4000, SEEK_SET);
        printf("%ld", read(data, bytes, 200) + pread(data, bytes, 8192, 9 * 4096)
          + pwrite(creat("copy", 0600), bytes, 1, 4096) + read(open("/proc/uptime", O_RDONLY), bytes, 1));
        """);

    Trace trace = Traces.read(directory.resolve("t"), null);
    boolean onTmpfs = Files.getFileStore(directory).type().equals("tmpfs");
    assertThat(trace.mappings())
        .filteredOn(mapping -> onTmpfs ? mapping.shmem() : mapping.charged())
        .extracting(TraceMapping::name)
        .containsExactlyInAnyOrder("data", "copy", "out");
    assertThat(TraceSteps.of(trace, "main").stream().map(step -> step.replaceAll("\\+\\d+", "")))
        .contains("data by calls r0 r1", "data by calls r9", "copy by calls w0");
  }

  @Test
  void allKindsOfSharedMemoryAreShmemUntilTheirLastReferenceEnds() throws Exception {
    long[] printed =
        record(
            """
        char name[64], byte = 0;
        if (getenv("SEGMENT")) {
          place = shmat(atoi(getenv("SEGMENT")), 0, 0);
          return place[4096] != 1 || pread(50, &byte, 1, 4096) != 1;
        }
        sprintf(name, "/faultline-%d", getpid());
        int posix = shm_open(name, O_RDWR | O_CREAT | O_EXCL, 0600);
        if (shm_unlink(name) || fallocate(posix, 0, 0, 3 * 4096)) return 1;
        char *p = mmap(0, 4096, 3, MAP_SHARED, posix, 4096);
        close(posix);
        place = p = mremap(p, 4096, 2 * 4096, MREMAP_MAYMOVE);
        madvise(p, 2 * 4096, MADV_DONTNEED);
        place[4096] = 1;
        madvise(p, 4096, MADV_REMOVE);
        munmap(p, 2 * 4096);

        int memory = memfd_create("m", 0);
        dup2(memory, 50);
        close(memory);
        if (fallocate(50, 0, 0, 3 * 4096) || ftruncate(50, 4097)) return 2;
        int segment = shmget(IPC_PRIVATE, 2 * 4096, 0600);
        place = p = shmat(segment, 0, 0);
        shmctl(segment, IPC_RMID, 0);
        place[4096] = 1;
        sprintf(name, "%d", segment);
        setenv("SEGMENT", name, 1);
        if (fork() == 0) _exit(execl("./program", "program", NULL));
        wait(0);
        shmdt(p);
        close(50);
        place = mmap(0, 4096, 3, MAP_SHARED, open("/dev/zero", O_RDWR), 0);
        *place = 1;
        printf("%d", getpid());
        """);
    Trace trace = Traces.read(directory.resolve("t"), null);
    String posix = "faultline-" + printed[0];

    assertThat(shmemSteps(trace, 0))
        .containsExactly(
            posix + " by calls w0 w1 w2",
            posix + " w2",
            posix + " gives back 1-1",
            posix + " gives back 0-2",
            "memfd_m by calls w0 w1 w2",
            "memfd_m gives back 2-2",
            "SYSV00000000 w0",
            "SYSV00000000 gives back 0-0",
            "memfd_m gives back 0-2",
            "shared-1 w0",
            "shared-1 gives back 0-0");
    assertThat(shmemSteps(trace, 1)).containsExactly("SYSV00000000 r0", "memfd_m by calls r1");
  }

  private static List<String> shmemSteps(Trace trace, int thread) {
    List<String> names =
        trace.mappings().stream()
            .filter(mapping -> mapping.shmem() && !mapping.persists())
            .map(TraceMapping::name)
            .toList();
    return TraceSteps.of(trace, trace.threads().get(thread).name()).stream()
        .filter(step -> names.contains(step.substring(0, step.indexOf(' '))))
        .map(step -> step.replaceAll("\\+\\d+", ""))
        .toList();
  }

  @Test
  void aProgramThatFailsOnlyUnderValgrindLeavesItsFileIntact() throws Exception {
    compile(
        """
        int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;
        if (mmap(0, 1UL << 40, PROT_NONE, flags, -1, 0) == MAP_FAILED) return 1;
        FILE *file = fopen("data.txt", "w");
        for (int i = 1; i <= 60; i++) { fprintf(file, "%d ", i); fflush(file); sleep(1); }
        """);
    Path data = Files.writeString(directory.resolve("data.txt"), "precious");

    assertThat(run(TOOL.toString(), "--out", "t", "./program"))
        .isEqualTo(new Ended(1, "", ESTIMATED));
    assertThat(run(TOOL.toString(), "--twice", "--out", "u", "./program").error)
        .isEqualTo(
            "trace: the user time is estimated, because the first and only run ended with status 1\n");
    assertThat(data).hasContent("precious");
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "--twice, 2"})
  void aDryRunInATerminalDeletesNothing(String option, int runs) throws Exception {
    Path keep = Files.createFile(directory.resolve("keep"));
    String command =
        "\"$TOOL\" " + option + " -- sh -c 'if [ -t 1 ]; then echo dry run; else rm keep; fi'";

    Ended ended =
        run("env", "SHELL=/bin/sh", "TOOL=" + TOOL, "script", "-qec", command, "/dev/null");

    assertThat(ended.status).as(ended.out).isZero();
    assertThat(ended.out.lines().filter("dry run"::equals)).hasSize(runs);
    assertThat(keep).exists();
  }

  @Test
  void aRequestedSecondRunIsAnnouncedReadsTheSameInputAndShowsItsOutput() throws Exception {
    Files.writeString(directory.resolve("in"), "skipped\nword\nmore\n");
    String command =
        "read -r first; \"$0\" --twice --out t sh -c 'read -r it; echo $it; echo no >&2'";

    Ended ended = run("sh", "-c", command, TOOL.toString());

    assertThat(ended.status).isZero();
    assertThat(ended.out).isEqualTo("word\nword\n");
    assertThat(ended.error)
        .startsWith("no\n" + SECOND_RUN + "no\ntrace: the CPU time of ")
        .endsWith(" s was measured in the second run\n");
    assertThat(Traces.read(directory.resolve("t"), null).lacks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "exit 5, 5, ended with status 5",
    "trap \"exit 0\" TERM; kill $(cat recorder); while :; do :; done, 0, received a signal"
  })
  void aSecondRunThatEndsEarlyLeavesATraceWithAnEstimate(String second, int status, String reason)
      throws Exception {
    String program = "if [ -e recorder ]; then " + second + "; fi; echo $PPID >recorder";

    assertThat(run(TOOL.toString(), "--twice", "--out", "t", "sh", "-c", program))
        .isEqualTo(
            new Ended(
                status,
                "",
                SECOND_RUN
                    + "trace: the user time is estimated, because the second run "
                    + reason
                    + "\n"));
    assertThat(Traces.read(directory.resolve("t"), null).lacks()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true | \"$0\"", "\"$0\" --once", "\"$0\" --seconds 1"})
  void anImpossibleSecondRunIsRefusedBeforeTheFirst(String start) throws Exception {
    Ended ended = run("sh", "-c", start + " --twice touch ran", TOOL.toString());

    assertThat(ended.status).isEqualTo(2);
    assertThat(ended.error).startsWith("trace: --twice cannot ").hasLineCount(1);
    assertThat(directory.resolve("ran")).doesNotExist();
  }

  @Test
  void aPipeAmongTheArgumentsIsNotReadTwice() throws Exception {
    Ended ended = run("sh", "-c", "mkfifo f; \"$0\" --twice cat f </dev/null", TOOL.toString());
    assertThat(ended.error).startsWith("trace: --twice cannot repeat the pipe f.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"$0 -- sh -c 'echo x >>log'", "echo x | $0 -- sh -c 'read -r it'"})
  void aProgramThatWritesAFileOrReadsAPipeRunsOnlyOnce(String command) throws Exception {
    Ended ended = run("sh", "-c", command.replace("$0", "\"$0\" --out t"), TOOL.toString());

    assertThat(ended).isEqualTo(new Ended(0, "", ESTIMATED));
    assertThat(Traces.read(directory.resolve("t"), null).lacks())
        .singleElement()
        .asString()
        .contains("user time is estimated");
  }

  // --- running ---

  private void compile(String body) throws Exception {
    Files.writeString(
        directory.resolve("program.c"),
        """
        #define _GNU_SOURCE
        #include <fcntl.h>
        #include <pthread.h>
        #include <signal.h>
        #include <stdio.h>
        #include <stdlib.h>
        #include <string.h>
        #include <sys/mman.h>
        #include <sys/shm.h>
        #include <sys/wait.h>
        #include <unistd.h>
        #define PAGE(address) ((long)(address) >> 12)
        static volatile char *place;
        /* waits until the main thread sleeps in pthread_join, which is call 202, futex */
        void *write_place(void *nothing) {
          char name[64], call[8] = "";
          sprintf(name, "/proc/self/task/%d/syscall", getpid());
          while (atoi(call) != 202) {
            FILE *file = fopen(name, "r");
            if (!file || !fgets(call, sizeof call, file)) abort();
            fclose(file);
          }
          *place = 1;
          return nothing;
        }
        void *nap(void *nothing) {
          usleep(200000);
          return nothing;
        }
        void *tick(void *nothing) {
          for (;;) usleep(1000);
        }
        int main(void) {
        """
            + body
            + "return 0; }\n");
    assertThat(run("gcc", "-O1", "-pthread", "-o", "program", "program.c"))
        .isEqualTo(new Ended(0, "", ""));
  }

  /** Records a program whose main function does this, and returns the numbers that it prints. */
  private long[] record(String body) throws Exception {
    compile(body);
    Ended ended = run(TOOL.toString(), "--once", "--out", "t", "--", "./program");
    assertThat(ended.status).as(ended.error).isZero();
    return Stream.of(ended.out.split(" ")).mapToLong(Long::parseLong).toArray();
  }

  private Ended run(String... command) throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path error = directory.resolve("error");
    int status =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectInput(directory.resolve("in").toFile())
            .redirectOutput(out.toFile())
            .redirectError(error.toFile())
            .start()
            .waitFor();
    String said =
        Files.readString(error)
            .replace("trace: compiling the recorder (once per Valgrind version)\n", "");
    return new Ended(status, Files.readString(out), said);
  }

  // --- reading ---

  private static boolean holds(Event map, long page) {
    return page >= map.fields.get(1) && page < map.fields.get(1) + map.fields.get(2);
  }

  private static List<Event> accesses(List<Event> events) {
    return events.stream()
        .filter(event -> event.kind == Kind.READ || event.kind == Kind.WRITE)
        .toList();
  }

  /** What follows the first event of this kind with these fields. */
  private static List<Event> after(List<Event> events, Kind kind, long... fields) {
    List<Long> wanted = LongStream.of(fields).boxed().toList();
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i).kind == kind && events.get(i).fields.equals(wanted)) {
        return events.subList(i + 1, events.size());
      }
    }
    throw new AssertionError("no " + kind + " " + wanted + " in " + events);
  }

  private List<Event> events() throws Exception {
    ProcessBuilder unpack = new ProcessBuilder("sh", "-c", "zstd -dc t || gzip -dc t");
    unpack.directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
    byte[] trace = unpack.start().getInputStream().readAllBytes();
    String text = new String(trace, StandardCharsets.ISO_8859_1);
    assertThat(text).startsWith("faultline-trace 3\nprogram: ./program\n");

    Map<Integer, Decoder> processes = new HashMap<>();
    List<Event> events = new ArrayList<>();
    ByteBuffer bytes = ByteBuffer.wrap(trace).order(ByteOrder.LITTLE_ENDIAN);
    bytes.position(text.indexOf("\n\n") + 2);
    while (true) {
      int length = bytes.getInt();
      int process = bytes.getInt();
      if (process == 0) {
        assertThat(length).isZero();
        assertThat(bytes.remaining()).isZero();
        return events;
      }
      Decoder decoder = processes.computeIfAbsent(process, Decoder::new);
      ByteBuffer block = bytes.slice(bytes.position(), length);
      while (block.hasRemaining()) {
        events.add(decoder.next(block));
      }
      bytes.position(bytes.position() + length);
    }
  }

  /** What is known of a process between its records. */
  private static final class Decoder {

    private final int process;
    private long thread = 1;
    private long time;
    private long page;

    Decoder(int process) {
      this.process = process;
    }

    Event next(ByteBuffer block) {
      long first = number(block);
      if ((first & 1) == 0) {
        long zigzag = first >>> 2;
        page += (zigzag >>> 1) ^ -(zigzag & 1);
        time += number(block);
        Kind kind = (first & 2) == 0 ? Kind.READ : Kind.WRITE;
        return new Event(process, thread, time, kind, List.of(page), "");
      }
      Kind kind = Kind.values()[(int) (first >>> 1)];
      List<Long> fields = new ArrayList<>();
      for (int i = 0; i < kind.fields; i++) {
        fields.add(number(block));
      }
      byte[] name =
          new byte
              [kind == Kind.MAP || kind == Kind.FILE_NAME || kind == Kind.SHMEM
                  ? (int) number(block)
                  : 0];
      block.get(name);
      switch (kind) {
        case START -> {
          page = 0;
          time = 0;
          thread = 1;
        }
        case THREAD -> thread = fields.get(0);
        case TIME -> time += fields.get(0);
        default -> {}
      }
      return new Event(
          process, thread, time, kind, fields, new String(name, StandardCharsets.UTF_8));
    }

    private static long number(ByteBuffer block) {
      long value = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = block.get();
        value |= (next & 127L) << shift;
        if (next >= 0) {
          return value;
        }
      }
    }
  }
}
