package io.faultline.validation.validate;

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
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Acquisitions and shootdowns per page, compared with what {@code tools/locks} counted. */
@Tag("integration")
class RecordedLocksTest {

  private static final Path RECORDINGS = Path.of("src/test/resources/recordings/locks");
  private static final double TOLERANCE = 0.25;

  /** The guest also takes these a few times for things that the experiments lack. */
  private static final List<LockClass> STRAY_LOCKS =
      List.of(LockClass.MMAP_LOCK, LockClass.SHADOW_NODES);

  private static final double STRAY_PER_PAGE = 0.005;

  private static final List<VmstatItem> PAGES =
      List.of(VmstatItem.PSWPOUT, VmstatItem.PSWPIN, VmstatItem.ZSWPOUT, VmstatItem.ZSWPIN);

  private static List<CSVRecord> recordings() throws IOException {
    CSVFormat format = CSVFormat.RFC4180.builder().setHeader().get();
    try (CSVParser rows =
        CSVParser.parse(RECORDINGS.resolve("counts.csv"), StandardCharsets.UTF_8, format)) {
      return rows.getRecords();
    }
  }

  @Test
  void eachLockIsTakenAsOftenPerPageAsInTheGuest() throws IOException {
    try (KnownErrors errors = KnownErrors.of("locks")) {
      for (CSVRecord guest : recordings()) {
        compare(errors, guest);
      }
    }
  }

  private static void compare(KnownErrors errors, CSVRecord guest) throws IOException {
    // Some counts have two outcomes, so one seed is not enough.
    List<MachineReport> runs =
        IntStream.rangeClosed(1, 5).mapToObj(seed -> run(guest, seed)).toList();
    double pages =
        PAGES.stream().mapToDouble(item -> sum(runs, run -> run.vmstat().get(item))).sum();
    double guestPages = PAGES.stream().mapToDouble(item -> count(guest, item.kernelName())).sum();

    String name = "locks/" + guest.get("workload") + " on " + guest.get("kernel");
    for (LockClass lock : LockClass.values()) {
      String column = lock.name().toLowerCase(Locale.ROOT);
      // Most shared counters have no column.
      if (guest.isMapped(column)) {
        // Each call changes the counters of the cgroup and of the root.
        double recorded =
            (lock == LockClass.SWAP_CHARGE ? 2 : 1) * count(guest, column) / guestPages;
        boolean isStray = STRAY_LOCKS.contains(lock) && recorded < STRAY_PER_PAGE;
        errors.within(
            isStray ? 1 : TOLERANCE,
            name,
            column + " locks per page",
            recorded,
            sum(runs, run -> run.locks().stat(lock).acquisitions()) / pages);
      }
    }
    errors.within(
        TOLERANCE,
        name,
        "shootdowns per page",
        count(guest, "shootdowns") / guestPages,
        sum(runs, run -> run.locks().shootdowns().count()) / pages);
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
