package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.ExperimentReader;
import io.faultline.config.LockClass;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Acquisitions and shootdowns per page, compared with what {@code tools/locks} counted. */
@Tag("integration")
class RecordedLocksTest {

  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/locks");
  private static final double TOLERANCE = 0.25;

  /** The validation notes report these counts. */
  private static final List<String> KNOWN_MISSES =
      List.of("6.12 read-ssd lru", "6.12 threads-ssd lru", "7.3 random-zswap swap_area");

  /** The guest also takes these a few times for things that the experiments lack. */
  private static final List<LockClass> STRAY_LOCKS =
      List.of(LockClass.MMAP_LOCK, LockClass.SHADOW_NODES);

  private static final double STRAY_PER_PAGE = 0.005;

  private static final List<VmstatItem> PAGES =
      List.of(VmstatItem.PSWPOUT, VmstatItem.PSWPIN, VmstatItem.ZSWPOUT, VmstatItem.ZSWPIN);

  static Stream<Named<CSVRecord>> recordings() throws IOException {
    CSVFormat format = CSVFormat.RFC4180.builder().setHeader().get();
    try (CSVParser rows =
        CSVParser.parse(RECORDINGS.resolve("counts.csv"), StandardCharsets.UTF_8, format)) {
      return rows.getRecords().stream()
          .map(row -> Named.of(row.get("workload") + " on " + row.get("kernel"), row));
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void eachLockIsTakenAsOftenPerPageAsInTheGuest(CSVRecord guest) {
    // Some counts have two outcomes, so one seed is not enough.
    List<MachineReport> runs =
        IntStream.rangeClosed(1, 5).mapToObj(seed -> run(guest, seed)).toList();
    double pages =
        PAGES.stream().mapToDouble(item -> sum(runs, run -> run.vmstat().get(item))).sum();
    double guestPages = PAGES.stream().mapToDouble(item -> count(guest, item.kernelName())).sum();

    SoftAssertions softly = new SoftAssertions();
    for (LockClass lock : LockClass.values()) {
      String column = lock.name().toLowerCase(Locale.ROOT);
      String cell = guest.get("kernel") + " " + guest.get("workload") + " " + column;
      // Most shared counters have no column.
      if (guest.isMapped(column) && !KNOWN_MISSES.contains(cell)) {
        // Each call changes the counters of the cgroup and of the root.
        double recorded =
            (lock == LockClass.SWAP_CHARGE ? 2 : 1) * count(guest, column) / guestPages;
        boolean isStray = STRAY_LOCKS.contains(lock) && recorded < STRAY_PER_PAGE;
        softly
            .assertThat(sum(runs, run -> run.locks().stat(lock).acquisitions()) / pages)
            .as(column)
            .isCloseTo(recorded, within(isStray ? recorded : TOLERANCE * recorded));
      }
    }
    double shootdowns = count(guest, "shootdowns") / guestPages;
    softly
        .assertThat(sum(runs, run -> run.locks().shootdowns().count()) / pages)
        .as("shootdowns")
        .isCloseTo(shootdowns, within(TOLERANCE * shootdowns));
    softly.assertAll();
  }

  private static double count(CSVRecord guest, String column) {
    return Double.parseDouble(guest.get(column));
  }

  private static MachineReport run(CSVRecord guest, int seed) {
    return new Machine(
            ExperimentReader.file(RECORDINGS.resolve(guest.get("workload") + ".conf"))
                .set("kernel=\"" + guest.get("kernel") + "\"")
                .set("order=names") // The guest starts its threads at once.
                .seed(seed)
                .read())
        .run();
  }

  private static double sum(List<MachineReport> runs, ToDoubleFunction<MachineReport> count) {
    return runs.stream().mapToDouble(count).sum();
  }
}
