package io.faultline.study.search;

import io.faultline.config.FormerDefaults;
import io.faultline.study.output.ChangeText;
import io.faultline.study.output.Figures;
import io.faultline.study.output.Terminal;
import io.faultline.study.output.TextTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of a {@link Search} as text. */
final class SearchTables {

  private static final int BEST = 10;

  private SearchTables() {}

  /** The tables. */
  static String render(Search.Settings settings, List<Search.Entry> tried, Terminal terminal) {
    long failed = tried.stream().filter(entry -> entry.failure() != null).count();
    StringBuilder text = new StringBuilder();
    text.append("Tried ")
        .append(settings.mixtures())
        .append(" random workloads and ")
        .append(settings.refinements())
        .append(" mutations of the best ones.\n");
    text.append(failed == 0 ? "" : "Failed workloads: " + failed + ".\n");
    text.append("Times are the elapsed time of the slowest task, as the median of ")
        .append(settings.seeds())
        .append(settings.seeds() == 1 ? " seed" : " seeds")
        .append(".\nEach task has ")
        .append(Mixture.PAGES)
        .append(" pages.\n\nFaster with VMA readahead (one hit counter per VMA)\n");
    text.append(table(tried, true, terminal))
        .append("\nFaster with cluster readahead (one global hit counter)\n");
    return text.append(table(tried, false, terminal)).toString();
  }

  private static String table(List<Search.Entry> tried, boolean globalSlower, Terminal terminal) {
    TextTable table =
        new TextTable()
            .right("speedup")
            .times("cluster")
            .times("VMA")
            .right("memory")
            .right("page-cluster")
            .right("cpus")
            .right("passes")
            .left("init")
            .left("VMAs")
            .left("device")
            .left("tasks and think time (w- = writes)");
    for (Search.Entry entry : Search.confirmed(tried, globalSlower, BEST)) {
      Mixture mixture = entry.mixture();
      table.row(
          ratio(entry, globalSlower),
          entry.globalNanos(),
          entry.vmaNanos(),
          mixture.memoryPercent() + " %",
          mixture.pageCluster(),
          mixture.cpus(),
          mixture.passes(),
          mixture.init(),
          mixture.layout(),
          mixture.device(),
          mixture.tasks());
    }
    return table.isEmpty() ? " none\n" : table.render(terminal);
  }

  private static String ratio(Search.Entry entry, boolean globalSlower) {
    return ChangeText.speedup(globalSlower ? 1 / entry.globalToVma() : entry.globalToVma());
  }

  /**
   * The best workloads as experiments, by file name.
   *
   * @param former whether they were run with the {@link FormerDefaults}
   */
  static Map<String, String> experiments(List<Search.Entry> tried, boolean former) {
    Map<String, String> files = new LinkedHashMap<>();
    addBest(files, tried, true);
    addBest(files, tried, false);
    files.replaceAll((name, text) -> former ? text + FormerDefaults.SELECTED + "\n" : text);
    return files;
  }

  private static void addBest(
      Map<String, String> files, List<Search.Entry> tried, boolean globalSlower) {
    int rank = 1;
    for (Search.Entry entry : Search.confirmed(tried, globalSlower, BEST)) {
      String name = (globalSlower ? "vma-faster-" : "global-faster-") + rank++ + ".conf";
      Mixture mixture = entry.mixture();
      files.put(
          name,
          mixture.text(
              List.of(
                  "The slowest task is "
                      + ratio(entry, globalSlower)
                      + " times as fast with "
                      + (globalSlower
                          ? "VMA readahead as with cluster readahead."
                          : "cluster readahead as with VMA readahead."),
                  "",
                  "Median of "
                      + entry.seeds()
                      + " seeds: "
                      + Figures.duration(entry.globalNanos())
                      + " with cluster readahead, "
                      + Figures.duration(entry.vmaNanos())
                      + " with VMA readahead.",
                  "Memory is "
                      + mixture.memoryPercent()
                      + " % of the pages. The tasks are "
                      + mixture.tasks()
                      + ".",
                  "",
                  "faultline compare "
                      + name
                      + " --vary machine.vma-ra-enabled=false,true --seeds "
                      + Math.max(2, entry.seeds()))));
    }
  }
}
