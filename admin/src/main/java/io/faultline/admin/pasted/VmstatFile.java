package io.faultline.admin.pasted;

import io.faultline.admin.diagnosis.MemoryFields;
import io.faultline.admin.diagnosis.NamedNumbers;
import io.faultline.config.Gauge;
import io.faultline.config.Reading;
import io.faultline.config.hocon.Quantity;
import java.util.ArrayList;
import java.util.List;

/** Reads /proc/vmstat, or some of its lines. */
final class VmstatFile {
  private static final ShownLine.Kind KIND =
      new ShownLine.Kind(".*/vmstat|(.*/)?memory\\.(stat|events)", CounterSamples.ROW, "");

  private VmstatFile() {}

  static void read(List<PastedLine> lines, PastedFacts facts) {
    List<ShownLine> rows = rows(lines);
    if (rows.isEmpty()) {
      return;
    }
    CounterSamples samples = new CounterSamples();
    rows.forEach(samples::put);
    lines.removeIf(samples::takeUptime);
    ShownLine.remove(rows, lines);
    PastedLine first = rows.get(0).line();
    List<Reading> series =
        samples.withRates(facts).stream()
            .map(VmstatFile::reading)
            .filter(reading -> !reading.values().isEmpty())
            .toList();
    if (!series.isEmpty()) {
      facts.signs.addSeries(series);
      Tables.notePages(first, facts);
    }
    if (CounterSamples.interval(first) == 0 && !samples.isTimed()) {
      facts.note(
          first.place()
              + ": /proc/vmstat counts since boot, so it gives no rates; paste the output of \"vmstat 1 10\"");
    }
  }

  /** A cgroup's files share many names with this file, so a row also depends on those above it. */
  private static List<ShownLine> rows(List<PastedLine> lines) {
    List<ShownLine> all = ShownLine.find(new ArrayList<>(lines), KIND);
    boolean alone =
        all.stream()
            .noneMatch(
                row ->
                    CgroupFiles.isTelling(row)
                        || row.fileName().startsWith("memory.")
                        || row.line().command().contains("memory.stat"));
    if (alone
        && all.stream()
            .anyMatch(
                row -> row.path().endsWith("/proc/vmstat") || row.text().startsWith("pswp"))) {
      return all;
    }
    List<ShownLine> rows = new ArrayList<>();
    boolean inside = false;
    for (ShownLine row : all) {
      inside = row.text().startsWith("nr_free_pages") || (inside && !CgroupFiles.isTelling(row));
      if (inside || row.line().text().startsWith("/proc/vmstat:")) {
        rows.add(row);
      }
    }
    return rows;
  }

  private static Reading reading(NamedNumbers pages) {
    double page = Quantity.PAGE_BYTES;
    pages.derive(Gauge.FREE, page, "nr_free_pages");
    pages.derive(Gauge.ANONYMOUS, page, "nr_anon_pages");
    pages.derive(Gauge.SHMEM, page, "nr_shmem");
    pages.derive(Gauge.CACHE, page, "nr_active_file", "nr_inactive_file");
    MemoryFields.deriveWrites(pages, page, "nr_dirty", "nr_writeback");
    pages.derive(Gauge.UNEVICTABLE, page, "nr_unevictable");
    MemoryFields.deriveLocked(
        pages,
        pages.sum("nr_active_anon", "nr_inactive_anon").stream()
            .map(count -> page * count)
            .findAny(),
        page * MemoryFields.mostLockedShmem(pages, "nr_unevictable", "nr_mlock", "nr_mapped"));
    pages.derive(Gauge.KERNEL, page, "nr_slab_unreclaimable", "nr_page_table_pages?");
    return pages.reading();
  }
}
