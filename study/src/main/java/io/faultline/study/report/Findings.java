package io.faultline.study.report;

import io.faultline.actors.machine.Absence;
import io.faultline.actors.machine.ReadaheadInUse;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.KernelKeys;
import io.faultline.config.KernelVersion;
import io.faultline.config.ReadaheadSpec;
import io.faultline.config.SwapoffSpec.Variant;
import io.faultline.config.pattern.PatternSpec;
import io.faultline.study.output.Figures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What a run's readahead figures say, in plain sentences. */
public final class Findings {

  /**
   * A random task reads one page at a time if a smaller share of its windows is larger. Alone, that
   * share is 0.3 %.
   */
  private static final double UNDISTURBED = 0.01;

  /** What the kernels' swapoffs do that earn no hits: from 5.1 to 5.7, and since 6.18. */
  private static final Set<String> WITHOUT_HITS =
      Set.of(Variant.VANILLA.word(), Variant.LOOKUP_WITHOUT_HITS.word());

  /** A sentence names at most this many of the tasks whose hits another one spends. */
  private static final int MOST_PARTNERS = 8;

  /** A smaller share is printed as 0.0 %. */
  private static final double VISIBLE = 0.0005;

  private final Summary summary;

  private final List<AlikeTasks> tasks;

  /** For each task, the positions in {@link #tasks} of the ordered tasks whose hits it spent. */
  private final Map<String, Set<Integer>> earners = new HashMap<>();

  Findings(Summary summary, boolean all) {
    this.tasks = AlikeTasks.of(summary, all);
    this.summary = summary;
    Map<String, Integer> ordered = new HashMap<>();
    for (int i = 0; i < tasks.size(); i++) {
      if (!PatternSpec.isScattered(tasks.get(i).pattern())) {
        for (Summary.Task task : tasks.get(i).tasks()) {
          ordered.put(task.fullName(), i);
        }
      }
    }
    for (LedgerSummary.Direction flow : summary.ledger().crossTalkByDirection()) {
      Integer earner = ordered.get(flow.earner());
      if (earner != null && flow.hits() > 0 && !summary.ledger().bypassed()) {
        earners.computeIfAbsent(flow.spender(), any -> new TreeSet<>()).add(earner);
      }
    }
  }

  /** One sentence or two on each line. */
  List<String> sentences() {
    List<String> sentences = memoryAndReadahead();
    if (summary.unusedPages() != null) {
      sentences.addAll(new FolioTables(summary, summary.unusedPages()).sentences());
    }
    for (ClassSummary each : summary.parameters()) {
      sentences.add(each.sentence());
    }
    PressureSummary.Scope pressure = summary.pressure().machine();
    if (pressure.someShare() >= VISIBLE) {
      sentences.add(
          "The machine was under memory pressure for %s of the run (full: %s)."
              .formatted(
                  Figures.percent(pressure.someShare()), Figures.percent(pressure.fullShare())));
    }
    return sentences;
  }

  private List<String> memoryAndReadahead() {
    List<String> sentences = summary.memory().sentences(summary.counter(VmstatItem.PAGEOUTRUN) > 0);
    for (Summary.Device device : summary.devices()) {
      if (device.readErrors() != null) {
        sentences.add(
            "On drive %s, %s of %s read requests and %s of %s write requests failed."
                .formatted(
                    device.name(),
                    device.readErrors(),
                    device.readRequests(),
                    device.writeErrors(),
                    device.writeRequests()));
      }
    }
    sentences.addAll(summary.verdicts());
    KernelVersion.of(summary.kernel())
        .map(version -> KernelKeys.changed(version.kernel(), summary.evidence().kernelOverrides()))
        .flatMap(summary.memory()::orderOfSiblings)
        .ifPresent(sentences::add);
    for (Summary.Swapoff swapoff : summary.swapoffs()) {
      sentences.add(ended(swapoff));
    }
    if (summary.hasPolicy() && summary.ledger().use().usable() > 0) {
      sentences.add(counters());
      sentences.add(PrefetchSummary.sentences(summary.ledger().use().prefetches()));
      return sentences;
    } else if (summary.windows().isEmpty()) {
      sentences.add("No readahead window was chosen, so nothing was read ahead.");
      Answer answer = summary.answer();
      if (answer != null && answer.neverUsesSwap()) {
        sentences.add(
            "The trace reads nothing from swap. To start it there, add --on-swap all or --push-out-at TIME (in a file, the keys on-swap and push-out-at).");
      }
      return sentences;
    }
    sentences.add(counters());
    if (summary.hasPolicy()) {
      sentences.add("No pages were read ahead.");
      return sentences;
    }
    sentences.addAll(new CollapseText(summary).findings());
    if (summary.ledger().stolenWindowPages() == null) {
      sentences.add("Cross-talk is unknown, because " + Absence.SPENDERS.reason() + ".");
    }
    List<AlikeTasks> scattered =
        tasks.stream().filter(task -> PatternSpec.isScattered(task.pattern())).toList();
    for (AlikeTasks task : tasks) {
      if (!PatternSpec.isScattered(task.pattern()) && !task.windows().isEmpty()) {
        sentences.add(ordered(task));
      }
    }
    for (AlikeTasks task : scattered) {
      if (!task.windows().isEmpty()) {
        sentences.add(scattered(task));
      }
    }
    if (!summary.countsHits()) {
      sentences.add(
          summary.counter(VmstatItem.SWAP_RA)
              + " pages were read ahead. This readahead does not mark pages, so hits are not counted.");
      return sentences;
    }
    // Pages of tmpfs count as hits in a swapoff too.
    boolean allHit =
        summary.counter(VmstatItem.SWAP_RA) > 0
            && summary.counter(VmstatItem.SWAP_RA_HIT) == summary.counter(VmstatItem.SWAP_RA);
    if (!allHit
        && summary.swapoffs().stream().anyMatch(off -> WITHOUT_HITS.contains(off.variant()))) {
      sentences.add(
          ("Of %s pages read ahead, %s counted as hits. This swapoff uses such pages"
                  + " without counting a hit.")
              .formatted(
                  summary.counter(VmstatItem.SWAP_RA), summary.counter(VmstatItem.SWAP_RA_HIT)));
      if (summary.swapoffs().stream()
          .anyMatch(off -> off.variant().equals(Variant.LOOKUP_WITHOUT_HITS.word()))) {
        sentences.add(
            "That is a known kernel bug since Linux 6.18 (commit f28124617f34). No kernel setting avoids it.");
      }
      return sentences;
    }
    if (summary.counter(VmstatItem.SWAP_RA) == 0) {
      sentences.add("No pages were read ahead.");
      return sentences;
    }
    LedgerSummary.Use use = summary.ledger().use();
    sentences.add(used(use.usable(), use.used()));
    return sentences;
  }

  static String used(long readAhead, long hits) {
    return "Of %s read ahead, %s %s used. The hit ratio is %s."
        .formatted(
            Figures.count(readAhead, "page"),
            hits,
            hits == 1 ? "was" : "were",
            Figures.percent(hits, readAhead));
  }

  private static String ended(Summary.Swapoff swapoff) {
    if (swapoff.interrupted()) {
      return "Swapoff of "
          + swapoff.area()
          + " was interrupted because it would never finish. Shared pages were swapped out"
          + " again before every process had mapped them. "
          + swapoff.slotsLeft()
          + " slots were still in use, and the area is enabled again.";
    }
    return swapoff.emptied()
        ? "Swapoff emptied area "
            + swapoff.area()
            + " in "
            + Figures.duration(swapoff.elapsedNanos())
            + " of virtual time."
        : "Swapoff of "
            + swapoff.area()
            + " failed with ENOMEM: memory ran out after "
            + swapoff.pages()
            + " pages. "
            + swapoff.slotsLeft()
            + " slots were still in use, and the area is enabled again.";
  }

  /** Describes the counters that the misses used, which need not be those of the setting. */
  private String counters() {
    ReadaheadInUse used = summary.readaheadInUse();
    List<String> parts = new ArrayList<>();
    if (summary.hasPolicy()) {
      parts.add("Readahead policy: " + summary.readahead() + ".");
      HeuristicUse use = summary.heuristic();
      if (summary.readahead().equals(ReadaheadSpec.LOOKAHEAD)
          && use != null
          && use.reasons().contains(HeuristicUse.Reason.LEFT_TO_KERNEL)) {
        parts.add(
            "It yields to Linux in zswap, at a thread's first fault, in less than 4 MiB of memory, next to files or a tiny cgroup, on a disk with full memory, and while tasks wait for a CPU.");
      }
      if (summary.tasks().size() > 1 && used.configured()) {
        parts.add(
            "A policy keeps its own state, so no control run tests the effect of sharing it.");
      }
    } else if (used.configured()) {
      parts.add(
          switch (summary.readahead()) {
            case "cluster" ->
                used.skipped()
                    ? "Cluster readahead: all readahead decisions share one hit counter."
                    : "Cluster readahead: all tasks share one hit counter.";
            case "vma" -> "VMA readahead: each VMA has its own hit counter.";
            default -> "Readahead algorithm, scope and placement: " + summary.readahead() + ".";
          });
    }
    if (used.tmpfs() != null) {
      parts.add(
          used.tmpfs().equals("cluster")
              ? "Faults on tmpfs use cluster readahead: they all share one hit counter."
              : "Readahead algorithm, scope and placement on tmpfs: " + used.tmpfs() + ".");
    }
    if (used.skipped()) {
      parts.add(
          summary.hasPolicy()
              ? "Some misses skipped the policy."
              : "Some misses skipped readahead and used no counter.");
    }
    return String.join(" ", parts);
  }

  private String ordered(AlikeTasks task) {
    Map.Entry<String, Long> usual =
        task.windows().entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
    return task.name()
        + " ("
        + task.pattern()
        + ") chose a window of "
        + Figures.count(Long.parseLong(usual.getKey()), "page")
        + " in "
        + Figures.percent(usual.getValue(), calls(task.windows()))
        + (task.many() ? " of their readahead decisions." : " of its readahead decisions.");
  }

  private String scattered(AlikeTasks task) {
    long wide = calls(task.windows()) - task.windows().getOrDefault("1", 0L);
    double share = (double) wide / calls(task.windows());
    String said =
        task.name()
            + " ("
            + task.pattern()
            + ") chose a window of 2 pages or more in "
            + Figures.percent(share)
            + (task.many() ? " of their readahead decisions" : " of its readahead decisions");
    String partners = partners(task);
    if (share < UNDISTURBED) {
      return said + (task.many() ? ". Each reads" : ". It reads") + " one page at a time.";
    }
    return partners.isEmpty() || !summary.countsHits()
        ? said + "."
        : said
            + (task.many() ? ". They spend" : ". It spends")
            + " hits that "
            + partners
            + " earned.";
  }

  private String partners(AlikeTasks some) {
    List<String> names =
        some.tasks().stream()
            .flatMap(task -> earners.getOrDefault(task.fullName(), Set.of()).stream())
            .distinct()
            .sorted()
            .map(i -> tasks.get(i).name())
            .toList();
    return names.size() <= MOST_PARTNERS
        ? String.join(" and ", names)
        : String.join(", ", names.subList(0, MOST_PARTNERS)) + " and other tasks";
  }

  private static long calls(Map<String, Long> windows) {
    return windows.values().stream().mapToLong(Long::longValue).sum();
  }

  /** What a page says first: the timeline, if there is one, and then the other findings. */
  public static List<String> of(Summary summary) {
    List<String> sentences = new ArrayList<>();
    summary.timeline().forEach(entry -> sentences.add(entry.sentences()));
    sentences.addAll(afterTimeline(summary));
    return sentences;
  }

  /** The answer about a recorded program, if there is one, and the findings. */
  static List<String> afterTimeline(Summary summary) {
    List<String> sentences = new ArrayList<>();
    if (summary.answer() != null) {
      AnswerText answer = new AnswerText(summary.answer());
      sentences.add(answer.sentence());
      sentences.addAll(answer.causes());
    }
    sentences.addAll(new Findings(summary, false).sentences());
    return sentences;
  }
}
