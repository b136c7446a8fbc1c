package io.faultline.readahead;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The core in the kernel patches must decide as the Java policy does. This needs a C compiler. */
@Tag("system")
class LookaheadInCTest {

  /** These have every drive, zswap, tmpfs, a convoy, and small, full and free memory. */
  private static final String ROWS =
      "tight-scans-nvme neighbor-sata sparse-cloud neighbor-hdd full-pool-zswap service-nvme postgres"
          + " two-writers-hdd matrix-cloud go";

  /** No row has cached files or a contended CPU. */
  private static final String WITH_FILES =
      """
      kernel = "7.3", machine.cpus = 2, groups.g.memory-max = 6MiB
      devices.d.model = nvme, swap.s { device = d, size = 16MiB }
      files.f { device = d, size = 4MiB }
      processes.p {
        group = g, vmas.v.pages = 2048
        tasks.reader { file = f, pattern = random, passes = 2, think = 20us }
        tasks.scan { vma = v, pattern = partly-random, random-share = 0.2, passes = 2 }
        tasks.late { vma = v, pattern = random, accesses = 100, think = 200us, after = p.reader }
      }
      processes.q { copies = 2, vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential, think = 200us } }
      """;

  /** Nor has one a tiny cgroup, or a convoy with little memory. */
  private static final String CRAMPED =
      """
      kernel = "7.3", machine.cpus = 4, intersperse = 1
      groups { g.memory-max = 4MiB, tiny.memory-max = 512KiB }
      devices.d.model = hard-disk, swap.s { device = d, size = 32MiB }
      processes.p {
        copies = 3, group = g, vmas.v { pages = 1024, populate = true }
        tasks.t { vma = v, pattern = sequential }
      }
      processes.q { group = tiny, vmas.v.pages = 64, tasks.t { vma = v, pattern = random, accesses = 5 } }
      """;

  private static final Pattern PRICE = Pattern.compile("(#define PRICE_\\w+\\s+)(\\d+)");

  /** The faults of one emulated run, as input for the replay, and what Java decided. */
  private record Log(Path faults, List<String> decisions) {}

  private static final List<Log> LOGS = new ArrayList<>();

  @TempDir static Path directory;

  @BeforeAll
  static void emulate() throws IOException {
    for (String row : System.getProperty("faultline.test.rows", ROWS).split(" ", -1)) {
      log(row, Scenario.of("readahead/" + row));
    }
    log("files", Scenario.text(WITH_FILES));
    log("cramped", Scenario.text(CRAMPED));
  }

  private static void log(String name, Scenario scenario) throws IOException {
    try (Sightings<String[]> seen = new Sightings<>(String[].class)) {
      assertThatRun(scenario.withPolicy(LoggedLookahead.class)).killsNobody();
      Path faults = directory.resolve(name);
      Files.write(faults, seen.all().stream().map(lines -> lines[0]).toList());
      LOGS.add(new Log(faults, seen.all().stream().map(lines -> lines[1]).toList()));
    }
  }

  @Test
  void bothMakeTheSameDecisions() throws Exception {
    Path replay = compiled(core(), "-O2", "-fsanitize=undefined", "-fno-sanitize-recover");

    for (Log log : LOGS) {
      List<String> inC = decisions(replay, log);
      assertThat(inC).isNotEmpty().hasSameSizeAs(log.decisions());
      for (int i = 0; i < inC.size(); i++) {
        assertThat(inC.get(i))
            .as("fault %d of %s", i + 1, log.faults().getFileName())
            .isEqualTo(log.decisions().get(i));
      }
    }
  }

  @Test
  void aChangeOfAnyPriceIsNoticed() throws Exception {
    String core = core();
    List<MatchResult> prices = PRICE.matcher(core).results().toList();
    assertThat(prices).isNotEmpty();

    for (MatchResult price : prices) {
      int halved = Integer.parseInt(price.group(2)) / 2;
      Path replay = compiled(core.replace(price.group(), price.group(1) + halved), "-O0");
      assertThat(differs(replay)).as(price.group()).isTrue();
    }
  }

  private static boolean differs(Path replay) throws IOException, InterruptedException {
    for (Log log : LOGS) {
      if (!decisions(replay, log).equals(log.decisions())) {
        return true;
      }
    }
    return false;
  }

  private static String core() throws IOException {
    return LookaheadSeries.addedTo("mm/lookahead\\.c");
  }

  /** The replay defines the few helpers that the core takes from the kernel's headers. */
  private static Path compiled(String core, String... options)
      throws IOException, InterruptedException {
    Path build = Files.createTempDirectory(directory, "build");
    String both = LookaheadSeries.addedTo("mm/lookahead\\.h") + core;
    Files.writeString(build.resolve("core.c"), both.replaceAll("(?m)^#include .*$", ""));
    Path program = build.resolve("replay");
    List<String> command = new ArrayList<>(List.of("cc", "-Wall", "-Werror", "-I" + build));
    command.addAll(List.of(options));
    command.addAll(List.of("-o", program.toString(), "../tools/record/lookahead/replay.c"));
    LookaheadSeries.output(new ProcessBuilder(command));
    return program;
  }

  private static List<String> decisions(Path replay, Log log)
      throws IOException, InterruptedException {
    return LookaheadSeries.output(
            new ProcessBuilder(replay.toString()).redirectInput(log.faults().toFile()))
        .lines()
        .toList();
  }
}
