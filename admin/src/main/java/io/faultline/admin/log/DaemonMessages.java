package io.faultline.admin.log;

import static io.faultline.config.Gauge.AVAILABLE;
import static io.faultline.config.Gauge.PRESSURE_FULL;
import static io.faultline.config.Gauge.SWAP_TOTAL;
import static io.faultline.config.Gauge.SWAP_USED;
import static io.faultline.config.Gauge.TOTAL;
import static io.faultline.config.Gauge.USED;

import io.faultline.admin.diagnosis.KillReport;
import io.faultline.admin.diagnosis.KillReport.By;
import io.faultline.admin.diagnosis.MemoryFields;
import io.faultline.admin.diagnosis.Waiting;
import io.faultline.admin.diagnosis.Wording;
import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import io.faultline.config.Reading;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.IntStream;

/**
 * Reads the kills in the messages of systemd (src/oom/oomd-manager.c and src/core/cgroup.c), of
 * earlyoom (kill.c and meminfo.c), of the kubelet (eviction_manager.go) and of Android (lmkd.cpp).
 */
final class DaemonMessages {
  private static final String OOMD = "(?:Killed|Marked) (/\\S*+)(?: for killing)? due to ";
  private static final String PERCENT = "(\\d{1,3}(?:\\.\\d{1,2})?)%";
  private static final String OF_TOTAL = " used \\(#\\) / total \\(#\\)";
  private static final String UNIT =
      "(?<![\\w:.@\\\\-])(?!user@)([\\w:.@\\\\-]{1,255}\\.(?:service|scope)): ";
  private static final String RESIDENT = ".{0,80}?VmRSS:? (?<mib>\\d{1,9}) MiB";
  private static final int MIB = 1 << 20;

  /** A status that is older does not describe a kill. earlyoom waits 10 s for a victim to exit. */
  private static final int STATUS_SECONDS = 60;

  private static final List<LineRule<DaemonMessages>> RULES =
      List.of(
          new LineRule<>(
              OOMD
                  + "(?:memory"
                  + OF_TOTAL
                  + " and )?swap"
                  + OF_TOTAL
                  + " being more than "
                  + PERCENT,
              DaemonMessages::forSwap),
          new LineRule<>(
              OOMD
                  + "memory pressure for (/\\S*+) being "
                  + PERCENT
                  + " > "
                  + PERCENT
                  + " for > ([\\w. ]{1,30}) with",
              DaemonMessages::forPressure),
          // a pager has cut the figures off
          new LineRule<>(
              OOMD + "memory pressure",
              (log, line) ->
                  log.add(
                      By.OOMD_FOR_PRESSURE,
                      line.group(1),
                      "The memory pressure was above its limit.",
                      Reading.of(line.group(1)))),
          new LineRule<>(
              "(?:Killed|Marked) (/\\S*+)(?:(?: for killing)? due to (?:memory|swap)|(?<=\\.service|\\.scope)(?: d|$))",
              (log, line) -> log.add(By.OOMD, line.group(1), "")),
          new LineRule<>(
              "Rule '([^']{1,99})' conditions met for cgroup (/[^\\s,]*+).{0,60}? action (kill-[a-z-]++)",
              (log, line) ->
                  log.add(
                      By.OOMD,
                      (line.group(3).equals("kill-all") ? "" : "a cgroup in ") + line.group(2),
                      "The conditions of its rule \"%s\" were met.".formatted(line.group(1)),
                      Reading.of(line.group(2)))),
          new LineRule<>(
              "Kill(?:ing)? '(?<name>[^']{1,255})' \\((?<pid>#)\\)(?: \\(tgid \\d+\\))?, (?:uid \\d+, )?(?:oom_|oom_score_)?adj -?\\d++"
                  + "(?:,?\\s++to free (?<rss>\\d{1,12})kB)?(?:.{0,99}? (?<swap>\\d{1,12})k[Bb] swap)?(?:.{0,99}?reason: (?<reason>.{1,200}))?",
              DaemonMessages::lmkd),
          // systemd 247 does not name its victim
          new LineRule<>(
              "Memory pressure for (/\\S*+) is greater than (\\d{1,3})\\S* for more than # seconds",
              (log, line) ->
                  log.add(
                      By.OOMD_FOR_PRESSURE,
                      "a cgroup in " + line.group(1),
                      "The memory pressure was above the limit of %s %% for %s s."
                          .formatted(line.group(2), line.group(3)),
                      Reading.of(line.group(1)))),
          // later versions print this line only for debugging, and with decimals
          new LineRule<>(
              "Swap" + OF_TOTAL + " is more than (\\d{1,3})%",
              (log, line) ->
                  log.add(
                      By.OOMD_FOR_SWAP,
                      "a cgroup",
                      log.share(line, 1) + " of swap" + aboveLimit(line.group(3)),
                      swap(line, 1))),
          new LineRule<>(
              UNIT + "systemd-oomd killed \\w+ process",
              (log, line) -> log.ofUnit(By.OOMD, line.group(1))),
          new LineRule<>(
              UNIT
                  + "(?:A process of this unit has been killed by the OOM|The kernel OOM killer killed)",
              (log, line) -> log.ofUnit(By.KERNEL, line.group(1))),
          new LineRule<>(
              UNIT + "Failed with result 'oom-kill'",
              (log, line) -> log.ofUnit(By.KERNEL_OR_OOMD, line.group(1))),
          new LineRule<>(
              "mem total: +# MiB, ",
              (log, line) -> log.earlyoomTotal = LineRule.bytes(line, 1, MIB)),
          new LineRule<>(
              "mem avail: +# of +# MiB .{0,30}swap free: +# of +# MiB",
              DaemonMessages::earlyoomFigures),
          new LineRule<>(
              "SIGTERM +when mem(?: avail)? <= *(\\d{1,3}(?:\\.\\d{1,2})?) ?% and swap(?: free)? <= *(\\d{1,3}(?:\\.\\d{1,2})?) ?%",
              (log, line) -> {
                log.memoryLimit = Double.parseDouble(line.group(1)) / 100;
                log.swapLimit = Double.parseDouble(line.group(2)) / 100;
              }),
          new LineRule<>(
              "(?i)low memory! at or below SIG\\w+ limits.{1,3}mem:? +([\\d.]{1,6}) ?%, swap:? +([\\d.]{1,6}) ?%",
              (log, line) ->
                  log.earlyoomLimits =
                      "Its limits are %s %% of available memory and %s %% of free swap."
                          .formatted(line.group(1), line.group(2))),
          new LineRule<>(
              "[Ss]ending SIG(?:TERM|KILL) to process (?<pid>#) (?:uid \\d+ )?\"(?<name>.{0,64}?)\": "
                  + RESIDENT,
              DaemonMessages::earlyoom),
          new LineRule<>(
              "Killing process(?:: | ')(?<name>[^']{1,64}?)(?:' with signal (?:9|15))?, pid: (?<pid>#), "
                  + RESIDENT,
              DaemonMessages::earlyoom),
          new LineRule<>(
              "^Invoking oom killer: done",
              (log, line) ->
                  log.add(
                      By.EARLYOOM,
                      "a process",
                      "It asked the kernel to choose the victim.",
                      log.figuresOfKill())),
          new LineRule<>("dryrun, not actually sending", (log, line) -> log.dryRun()),
          new LineRule<>(
              "[Ee]viction manager: (?:attempting|must evict pod\\(s\\)) to reclaim\\W++(?:resourceName\\W++)?(\\w+)",
              (log, line) -> log.evictsForMemory = line.group(1).equals("memory")),
          new LineRule<>(
              "[Ee]viction manager: (?:able to reduce|unable to evict any)",
              (log, line) -> log.endEviction()),
          new LineRule<>(
              "[Ee]viction manager: pod (?:is evicted successfully\" pod=\"([^\"]++)\"|([^\\s(]++)\\S*+ (?:is )?evicted successfully)",
              DaemonMessages::evicted));

  /** Each rule needs one of these. Searching for them is much faster than applying the rules. */
  private static final List<String> LITERALS =
      List.of(
          "Killed /",
          "Marked /",
          "conditions met",
          "' (",
          "pressure for",
          "Swap used",
          "oomd killed",
          "OOM",
          "'oom-kill'",
          "mem total",
          "mem avail",
          "when mem",
          "emory!",
          "VmRSS",
          "oom killer",
          "dryrun",
          "viction manager");

  private final Consumer<KillReport> kills;
  private final Runnable withdrawSignal;
  private final Consumer<String> refuse;
  private final Consumer<String> notes;
  private LogLine current = LogLine.NONE;

  /** earlyoom's last status, and its worst one since its last kill. */
  private Optional<Waiting> status = Optional.empty();

  private Optional<Waiting> waiting = Optional.empty();
  private double memoryLimit = Double.NaN;
  private double swapLimit = Double.NaN;
  private double earlyoomTotal;
  private String earlyoomLimits = "";
  private boolean evictsForMemory;

  DaemonMessages(
      Consumer<KillReport> kills,
      Runnable withdrawSignal,
      Consumer<String> refuse,
      Consumer<String> notes) {
    this.notes = notes;
    this.refuse = refuse;
    this.kills = kills;
    this.withdrawSignal = withdrawSignal;
  }

  /** Returns whether it is one of these messages. */
  boolean read(LogLine line) {
    current = line;
    return mayBeIn(line.message()) && LineRule.apply(RULES, this, line.message());
  }

  static boolean mayBeIn(String text) {
    for (String literal : LITERALS) {
      if (text.contains(literal)) {
        return true;
      }
    }
    return false;
  }

  /** The index at which one of these messages starts; -1 if the text has none. */
  static int start(String text) {
    return find(text).map(Matcher::start).orElse(-1);
  }

  /** How many fields of such a message a text has, counting the message itself. */
  static long fields(String text) {
    return find(text)
        .map(
            found ->
                IntStream.rangeClosed(0, found.groupCount())
                    .filter(i -> found.start(i) >= 0)
                    .count())
        .orElse(0L);
  }

  private static Optional<Matcher> find(String text) {
    return mayBeIn(text)
        ? RULES.stream().map(rule -> rule.pattern().matcher(text)).filter(Matcher::find).findFirst()
        : Optional.empty();
  }

  private void add(By by, String victim, String reason, Reading... readings) {
    kills.accept(
        new KillReport(
            by,
            victim,
            0,
            List.of(readings),
            List.of(),
            KillReport.Details.of(current.time(), reason)));
  }

  private void forSwap(Matcher line) {
    Reading machine = swap(line, 4);
    String used = share(line, 4) + " of swap";
    if (line.group(2) != null) {
      machine =
          machine.with(USED, LineRule.bytes(line, 2, 1)).with(TOTAL, LineRule.bytes(line, 3, 1));
      used = share(line, 2) + " of memory and " + used;
    }
    add(By.OOMD_FOR_SWAP, line.group(1), used + aboveLimit(line.group(6)), machine);
  }

  private static Reading swap(Matcher line, int group) {
    return Reading.of(Reading.MACHINE)
        .with(SWAP_USED, LineRule.bytes(line, group, 1))
        .with(SWAP_TOTAL, LineRule.bytes(line, group + 1, 1));
  }

  private String share(Matcher line, int group) {
    if (LineRule.bytes(line, group, 1) > LineRule.bytes(line, group + 1, 1)) {
      refuse.accept("the used amount exceeds its total");
    }
    return Wording.percent(
        LineRule.bytes(line, group, 1) / Math.max(1, LineRule.bytes(line, group + 1, 1)));
  }

  private static String aboveLimit(String limit) {
    return " were used, which exceeds its SwapUsedLimit of " + percent(limit) + ".";
  }

  private static String percent(String printed) {
    return Wording.percent(Double.parseDouble(printed) / 100);
  }

  private void forPressure(Matcher line) {
    add(
        By.OOMD_FOR_PRESSURE,
        line.group(1),
        "The memory pressure of %s was %s, and had been above the limit of %s for %s."
            .formatted(
                line.group(2), percent(line.group(3)), percent(line.group(4)), line.group(5)),
        Reading.of(line.group(2)).with(PRESSURE_FULL, Double.parseDouble(line.group(3)) / 100));
  }

  private void ofUnit(By by, String unit) {

    add(by, unit, "", Reading.of(unit));
  }

  private void earlyoomFigures(Matcher line) {
    double swap = LineRule.bytes(line, 4, MIB);
    Reading printed =
        new Reading(
            Reading.MACHINE,
            Map.of(
                AVAILABLE,
                LineRule.bytes(line, 1, MIB),
                TOTAL,
                LineRule.bytes(line, 2, MIB),
                SWAP_TOTAL,
                swap,
                SWAP_USED,
                Math.max(0, swap - LineRule.bytes(line, 3, MIB))));
    double available = LineRule.bytes(line, 1, 1) / LineRule.bytes(line, 2, 1);
    status =
        Optional.of(
            new Waiting(
                MemoryFields.ofEarlyoom(printed, earlyoomTotal),
                current.time(),
                available,
                memoryLimit,
                swapLimit));
    if (available <= waiting.map(Waiting::available).orElse(1.0)) {
      waiting = status;
    }
  }

  /** earlyoom logs its status before each kill. An older one gives only the sizes. */
  private Reading figuresOfKill() {
    waiting = Optional.empty();
    Reading last = status.map(Waiting::machine).orElse(Reading.of(Reading.MACHINE));
    if (status
        .filter(one -> Math.abs(one.time().until(current.time())) > STATUS_SECONDS)
        .isEmpty()) {
      return last;
    }
    Map<Gauge, Double> sizes = new TreeMap<>(last.values());
    sizes.keySet().retainAll(List.of(TOTAL, SWAP_TOTAL));
    return new Reading(Reading.MACHINE, sizes);
  }

  private void dryRun() {
    withdrawSignal.run();
    waiting = status;
    notes.accept("earlyoom would have killed, but it runs with --dryrun");
  }

  Optional<Waiting> waiting() {
    return waiting;
  }

  private void earlyoom(Matcher line) {
    Occupant victim =
        new Occupant(
            line.group("name"),
            Long.parseLong(line.group("pid")),
            MIB * Long.parseLong(line.group("mib")),
            0,
            false);
    kills.accept(
        new KillReport(
            By.EARLYOOM,
            victim.name(),
            victim.pid(),
            List.of(figuresOfKill()),
            List.of(victim),
            KillReport.Details.of(current.time(), earlyoomLimits)));
  }

  private void lmkd(Matcher line) {
    String name = line.group("name");
    long pid = Long.parseLong(line.group("pid"));
    long swap = 1024 * Long.parseLong(Objects.requireNonNullElse(line.group("swap"), "0"));
    List<Occupant> victim =
        line.group("rss") == null
            ? List.of()
            : List.of(
                new Occupant(
                    name,
                    pid,
                    1024 * Long.parseLong(line.group("rss")),
                    swap,
                    line.group("swap") != null));
    String reason =
        line.group("reason") == null ? "" : "Its reason was \"" + line.group("reason") + "\".";
    kills.accept(
        new KillReport(
            By.LMKD, name, pid, List.of(), victim, KillReport.Details.of(current.time(), reason)));
  }

  /** Notes an attempt of the kubelet that has led to no eviction. */
  void endEviction() {
    if (evictsForMemory) {
      notes.accept("the kubelet tried to reclaim memory without evicting a pod");
    }
    evictsForMemory = false;
  }

  private void evicted(Matcher line) {
    if (evictsForMemory) {
      add(
          By.KUBELET,
          Objects.requireNonNullElse(line.group(1), line.group(2)),
          "The node's available memory was below an eviction threshold.");
    }
    evictsForMemory = false;
  }
}
