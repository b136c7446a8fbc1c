package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers each command that a diagnosis asks for with the output of a seeded machine. */
class DecidingCommandTest {
  private static final String UNIT =
      "/user.slice/user-1000.slice/user@1000.service/app.slice/a.scope";

  @TempDir Path directory;

  /** Sizes are in KiB, and rates in pages per second. A pressure of -1 is not measured. */
  private record Host(
      int free,
      int cache,
      int uncounted,
      int swapped,
      int zswap,
      int swapIns,
      int refaults,
      int pressure,
      int limit) {
    static Host of(Random random) {
      int uncounted = pick(random, 0, 0, 4_000_000);
      int swapped = pick(random, 0, 4_000_000);
      return new Host(
          pick(random, 100_000, 2_200_000),
          pick(random, 100_000, 1_000_000),
          uncounted,
          swapped,
          pick(random, 0, swapped / 8),
          pick(random, 0, swapped / 1000),
          pick(random, 0, 5000),
          pick(random, -1, 0, 40),
          pick(random, 0, 1 << 17));
    }

    private static int pick(Random random, int... values) {
      return values[random.nextInt(values.length)];
    }

    String meminfo() {
      return """
          MemTotal: 8000000 kB
          MemFree: %d kB
          MemAvailable: %d kB
          Cached: %d kB
          SwapTotal: 8000000 kB
          SwapFree: %d kB
          Zswap: %d kB
          AnonPages: %d kB
          Shmem: 0 kB
          SUnreclaim: 0 kB
          """
          .formatted(
              free,
              free + cache,
              cache,
              8_000_000 - swapped,
              zswap,
              8_000_000 - free - cache - uncounted - zswap);
    }

    String vmstat() {
      return " r b swpd free buff cache si so bi bo in cs us sy id wa st\n"
          + " 1 0 %d %d 0 %d %d 0 %d 0 9 9 10 10 80 0 0\n"
              .formatted(swapped, free, cache, zswap > 0 ? 0 : 4 * swapIns, 4 * refaults)
              .repeat(10);
    }

    String counters(int second) {
      return """
          /proc/uptime:%d.00 50.00
          /proc/vmstat:nr_free_pages %d
          /proc/vmstat:workingset_refault_file %d
          /proc/vmstat:pswpin %d
          /proc/vmstat:zswpin %d
          """
          .formatted(
              second,
              free / 4,
              second * refaults,
              zswap > 0 ? 0 : second * swapIns,
              zswap > 0 ? second * swapIns : 0);
    }

    String stalls(String file) {
      return pressure < 0
          ? ""
          : file + ":some avg10=" + pressure + ".00 avg60=0.00 avg300=0.00 total=9\n";
    }

    String cgroup() {
      String files = "/sys/fs/cgroup" + UNIT + "/memory.";
      return files
          + "current:134217728\n"
          + (limit > 0 ? files + "max:" + 1024 * limit + "\n" : "");
    }

    String run(String command) {
      return switch (command) {
        case DecidingCommand.OF_ACTIVITY ->
            meminfo() + counters(100) + vmstat() + counters(109) + stalls("/proc/pressure/memory");
        case DecidingCommand.OF_CGROUPS ->
            "/sys/fs/cgroup/memory.stat:anon 134217728\n"
                + stalls("/sys/fs/cgroup/memory.pressure")
                + cgroup()
                + stalls("/sys/fs/cgroup" + UNIT + "/memory.pressure");
        case DecidingCommand.OF_ZRAM ->
            "Filename Type Size Used Priority\n/dev/sda2 partition 8000000 " + swapped + " -2\n";
        default -> throw new AssertionError(command);
      };
    }
  }

  private Diagnosis follow(Host host, String start) throws IOException {
    List<Path> files = new ArrayList<>();
    List<String> asked = new ArrayList<>();
    String output = start;
    while (true) {
      files.add(Files.writeString(directory.resolve("output" + files.size()), output));
      Diagnosis found = EvidenceFiles.diagnose(files);
      if (found.command().isEmpty()) {
        return found;
      }
      asked.add(found.command().orElseThrow());
      assertThat(asked).as("%s: %s", host, found.sentences()).doesNotHaveDuplicates();
      output = host.run(found.command().orElseThrow());
    }
  }

  @Tag("integration")
  @Test
  void noCommandIsAskedForAgainAfterItsOutput() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      Host host = Host.of(random);
      for (String start : List.of(host.meminfo(), host.vmstat(), host.cgroup())) {
        Diagnosis last = follow(host, start);

        assertThat(last.state() == State.HEALTHY || !last.remedy().isEmpty())
            .as("%s", host)
            .isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "zswap.txt, 120000, 4000, 0, SWAPPING",
    "deep-cgroup.txt, 3000000, 0, 131072, CGROUP_MEMORY_LIMIT"
  })
  void theOutputDecides(String file, int free, int swapIns, int limit, State state)
      throws IOException {
    Host host = new Host(free, 300_000, 0, 3_400_000, 1_100_000, swapIns, 0, 55, limit);

    assertThat(follow(host, EvidenceFiles.text("reports/" + file)).state()).isEqualTo(state);
  }
}
