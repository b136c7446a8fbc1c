package io.faultline.admin.log;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;

/**
 * The table of tasks in an OOM report. dump_tasks in mm/oom_kill.c has changed its columns often.
 */
final class TaskDump {
  private static final int MOST_ROWS = 32_768;
  private static final List<String> FIRST_COLUMNS = List.of("uid", "tgid", "total_vm", "rss");

  private static final List<LineRule<TaskDump>> RULES =
      List.of(
          new LineRule<>(
              "^\\[ *+pid *+] ++(uid .*?)(?: ++(name)(?: .*)?| ++>)?$", TaskDump::header),
          new LineRule<>("^\\[ *+#] ++((?:-?\\d{1,13}(?: ++|$)){6,13}+)(.{0,64})$", TaskDump::row),
          new LineRule<>("^\\[ *+#] ++((?:\\d{1,13}(?: ++|$)){4,5}+)(>?)$", TaskDump::row));

  /** The name is empty if the row is cut. */
  private record Row(List<Long> cells, String name) {}

  private final Map<Long, Row> rows = new TreeMap<>();
  private List<String> header = FIRST_COLUMNS;
  private boolean hasWholeHeader;
  private boolean hasCutHeader;

  boolean read(String message) {
    return LineRule.apply(RULES, this, message);
  }

  private void header(Matcher line) {
    header = List.of(line.group(1).split(" +", -1));
    hasWholeHeader = line.group(2) != null;
    hasCutHeader = !hasWholeHeader;
  }

  /** Only the header tells a name that is a number from the last cell of a cut row. */
  private void row(Matcher line) {
    if (rows.size() < MOST_ROWS) {
      List<String> words = List.of(line.group(2).strip().split(" +", -1));
      int cells = hasWholeHeader ? Math.min(header.size(), words.size()) : words.size();
      String name =
          (String.join(" ", words.subList(cells, words.size())) + " " + line.group(3)).strip();
      boolean cut = name.endsWith(Margin.MARK) || hasCutHeader;
      // Linux 2.6.32 lists each thread with the memory of its process
      rows.putIfAbsent(
          Long.valueOf(words.get(FIRST_COLUMNS.indexOf("tgid"))),
          new Row(words.stream().limit(cells).map(Long::valueOf).toList(), cut ? "" : name));
    }
  }

  /** Whether the rows without a name have a notable part of the listed memory. */
  boolean isCut() {
    long all = rows.keySet().stream().mapToLong(pid -> cell(pid, "rss")).sum();
    long nameless =
        rows.entrySet().stream()
            .filter(row -> row.getValue().name().isEmpty())
            .mapToLong(row -> cell(row.getKey(), "rss"))
            .sum();
    return nameless > all / 10 || (hasCutHeader && rows.isEmpty());
  }

  Set<Long> pids() {
    return rows.keySet();
  }

  boolean has(long pid, String column) {
    Row row = rows.get(pid);
    return row != null && header.contains(column) && header.indexOf(column) < row.cells().size();
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  /** It is 0 if the table has no such row or column. */
  long cell(long pid, String column) {
    return has(pid, column)
        ? Objects.requireNonNull(rows.get(pid)).cells().get(header.indexOf(column))
        : 0;
  }

  /** It is empty if the row is cut or missing. */
  String name(long pid) {
    Row row = rows.get(pid);
    return row == null ? "" : row.name();
  }

  double pageTables(long pid, long pageBytes) {
    return (double)
        (cell(pid, "pgtables_bytes") + pageBytes * (cell(pid, "nr_ptes") + cell(pid, "nr_pmds")));
  }

  /** The bytes of page tables by the name of the program. */
  Map<String, Double> pageTables(long pageBytes) {
    Map<String, Double> byName = new TreeMap<>();
    rows.forEach(
        (pid, row) ->
            byName.merge(
                row.name().isEmpty() ? "PID " + pid : row.name(),
                pageTables(pid, pageBytes),
                Double::sum));
    return byName;
  }
}
