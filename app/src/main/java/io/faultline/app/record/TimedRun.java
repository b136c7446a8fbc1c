package io.faultline.app.record;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One run of an experiment on a real kernel. All times are those of the experiment: they are
 * already divided by the dilation.
 *
 * @param id unique within its recording
 * @param setting what overrides the experiment, as one line of HOCON; empty for the baseline
 * @param kernel the guest's {@code uname -r}
 * @param dilation instructions that the guest executes per nanosecond of the experiment
 * @param caveats reasons to trust the run less, as short words; usually none
 * @param counters by the names in {@link #COUNTERS}; a missing one is 0
 * @param processes in the order of their names
 */
public record TimedRun(
    String id,
    String setting,
    long seed,
    String kernel,
    Mode mode,
    int dilation,
    List<String> caveats,
    Map<String, Long> counters,
    List<ProcessTime> processes) {

  /** Growth of /proc/vmstat in the measured phase. {@code allocstall} is the sum over all zones. */
  public static final List<String> VMSTAT =
      words(
          """
          pgfault pgmajfault pswpin pswpout zswpin zswpout zswpwb swap_ra swap_ra_hit pgscan_kswapd
          pgscan_direct pgsteal_kswapd pgsteal_direct pgscan_anon pgscan_file pgsteal_anon
          pgsteal_file workingset_refault_anon workingset_refault_file pgactivate pgdeactivate
          pgrefill nr_dirtied nr_written allocstall oom_kill""");

  /** All counters of a run: {@link #VMSTAT}, PSI, drives, kswapd, cgroups, zram and zswap. */
  public static final List<String> COUNTERS =
      words(
          String.join(" ", VMSTAT)
              + """
               psi_some_ns psi_full_ns drive_reads drive_writes drive_pages_read
              drive_pages_written kswapd_cpu_ns memory_high_events zram_orig_bytes zram_compr_bytes
              zram_used_bytes zram_used_max_bytes zram_same_pages zram_huge_pages
              zswap_pool_total_size zswap_stored_pages zswap_pool_limit_hit available_pages""");

  /** Ends the name under which the background tasks of a process are timed. */
  public static final String BACKGROUND = " (a million accesses)";

  /** How the guest's single CPU was used. */
  public enum Mode {
    /** The experiment has one CPU too. */
    ONE,
    /** The experiment has more: tasks sleep instead of thinking, so that others can run. */
    ASIDE;

    /** As written in timed.csv. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * What one process did in the measured phase.
   *
   * @param name of the process; its background tasks are listed apart, with {@link #BACKGROUND}
   * @param elapsedNanos of its slowest task, from that task's own start; of background tasks, per
   *     million accesses; of a killed process, until it was killed
   * @param cpuNanos that the guest's CPU spent on it; thinking counts in mode {@code one} only
   */
  public record ProcessTime(
      String name, long elapsedNanos, long cpuNanos, long majorFaults, boolean killed) {}

  /** Copies the collections. */
  public TimedRun {
    caveats = List.copyOf(caveats);
    counters = Map.copyOf(counters);
    processes = List.copyOf(processes);
  }

  /** One of {@link #COUNTERS}. */
  public long counter(String name) {
    return counters.getOrDefault(name, 0L);
  }

  /** Whether the OOM killer killed a process. */
  public boolean killed() {
    return processes.stream().anyMatch(ProcessTime::killed);
  }

  static List<String> words(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
  }
}
