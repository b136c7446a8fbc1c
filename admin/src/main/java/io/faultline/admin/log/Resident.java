package io.faultline.admin.log;

import io.faultline.config.Occupant;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;

/**
 * The memory of a process in bytes, from its row in the table of tasks and from the kill line. A
 * size that neither shows is NaN.
 *
 * @param listed the column rss
 */
record Resident(
    String name,
    long pid,
    double listed,
    double anonymous,
    double file,
    double shmem,
    double swap,
    double pageTables) {

  /** The fields are those of the kill line for the victim, and empty for any other process. */
  static Resident of(
      String name, long pid, TaskDump tasks, Map<String, Long> fields, long pageBytes) {
    ToDoubleBiFunction<String, String> size =
        (column, field) ->
            tasks.has(pid, column)
                ? (double) pageBytes * (double) tasks.cell(pid, column)
                : fields.containsKey(field) ? (double) fields.get(field) : Double.NaN;
    return new Resident(
        name,
        pid,
        size.applyAsDouble("rss", ""),
        size.applyAsDouble("rss_anon", "anon-rss"),
        size.applyAsDouble("rss_file", "file-rss"),
        size.applyAsDouble("rss_shmem", "shmem-rss"),
        size.applyAsDouble("swapents", ""),
        tasks.pageTables(pid, pageBytes));
  }

  /** The memory that is neither of a file nor of a driver. */
  double own() {
    return anonymous + (Double.isNaN(shmem) ? 0 : shmem);
  }

  /**
   * The pages of files are shared, and would be counted once for each worker. What exceeds the page
   * cache is of a driver, and counts.
   *
   * @param split whether the table has the column rss_file
   */
  Occupant occupant(boolean split, double pageCache) {
    double ofDriver = file > pageCache ? file - pageCache : 0;
    double bytes =
        Double.isNaN(listed) ? own() + ofDriver : split ? listed - file + ofDriver : listed;
    return new Occupant(
        name,
        pid,
        (long) Math.max(0, bytes),
        Double.isNaN(swap) ? 0 : (long) swap,
        !Double.isNaN(swap));
  }
}
