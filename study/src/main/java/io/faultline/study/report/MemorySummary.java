package io.faultline.study.report;

import static io.faultline.actors.observe.Measured.Quantity.BYTES;
import static io.faultline.actors.observe.Measured.Quantity.COUNT;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.memory.Watermarks;
import io.faultline.actors.observe.Measured;
import io.faultline.actors.swap.ZramPool;
import io.faultline.actors.workload.OomKiller;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Memory at the end of a run.
 *
 * @param watermarks in pages
 * @param zram of each such device its name, and {@code mm_stat} under the kernel's names
 * @param killed the victims of the OOM killer and of daemons
 */
public record MemorySummary(
    @Measured(COUNT) long freePages,
    Watermarks watermarks,
    List<MachineReport.GroupReport> groups,
    @Measured(COUNT)
        @Measured(
            value = BYTES,
            keys = {
              "orig_data_size",
              "compr_data_size",
              "mem_used_total",
              "mem_limit",
              "mem_used_max"
            })
        @Measured(value = COUNT, keys = "recompressed_pages", columnGroup = 2)
        List<Map<String, Object>> zram,
    List<OomKiller.Victim> killed) {

  static MemorySummary of(MachineReport report) {
    MachineReport.MemoryLevels levels = report.memory();
    return new MemorySummary(
        levels.free(),
        levels.watermarks(),
        levels.groups(),
        report.zram().stream().map(MemorySummary::named).toList(),
        report.killed());
  }

  private static Map<String, Object> named(ZramPool.MmStat stat) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("name", stat.device());
    values.put("orig_data_size", stat.origSize());
    values.put("compr_data_size", stat.comprSize());
    values.put("mem_used_total", stat.memUsedTotal());
    values.put("mem_limit", stat.memLimit());
    values.put("mem_used_max", stat.memUsedMax());
    values.put("same_pages", stat.samePages());
    values.put("huge_pages", stat.hugePages());
    values.put("failed_writes", stat.failedWrites());
    values.put("recompressed_pages", stat.recompressedPages());
    stat.bdStat()
        .ifPresent(
            backing -> {
              values.put("bd_count", backing.count());
              values.put("bd_reads", backing.reads());
              values.put("bd_writes", backing.writes());
              values.put("incomplete_writebacks", backing.incomplete());
            });
    return values;
  }

  /** Who was slowed down, and how much is free if kswapd had to work. */
  List<String> sentences(boolean wasShort) {
    List<String> sentences = new ArrayList<>();
    for (MachineReport.GroupReport group : groups) {
      if (group.throttledNanos() > 0) {
        sentences.add(
            "Cgroup %s exceeded memory.high. Its tasks were throttled for %s since boot."
                .formatted(group.name(), Figures.duration(group.throttledNanos())));
      }
    }
    if (wasShort) {
      sentences.add(
          "At the end, %s pages are free. The watermarks are min %s, low %s and high %s."
              .formatted(freePages, watermarks.min(), watermarks.low(), watermarks.high()));
    }
    return sentences;
  }

  /** A note if reclaim at a limit was divided among sibling cgroups by a partial walk. */
  Optional<String> orderOfSiblings(Kernel kernel) {
    if (!KernelRule.DIRECT_RECLAIM_STOPS_BETWEEN_GROUPS.in(kernel)) {
      return Optional.empty();
    }
    Map<String, Long> children =
        groups.stream()
            .filter(group -> group.peakPages() > 0)
            .collect(
                Collectors.groupingBy(MachineReport.GroupReport::parent, Collectors.counting()));
    return groups.stream()
        .filter(group -> group.localEvents().max() + group.localEvents().high() > 0)
        .filter(group -> children.getOrDefault(group.name(), 0L) > 1)
        .findFirst()
        .map(
            group ->
                "Reclaim at the limit of cgroup "
                    + group.name()
                    + " tends to take more from its earlier children. Linux uses the order of"
                    + " creation, which the seed or the key order decides here.");
  }

  TextTable zramTable(boolean all) {
    TextTable table = new TextTable().left("").right("");
    for (Map<String, Object> device : zram) {
      device.forEach(
          (name, value) -> {
            if (all
                || !value.equals(0L)
                || name.equals("orig_data_size")
                || name.startsWith("bd_")
                || (device.containsKey("bd_count")
                    && List.of("compr_data_size", "mem_used_total", "huge_pages").contains(name))) {
              table.row(name.equals("name") ? "device" : name, value);
            }
          });
    }
    return table;
  }
}
