package io.faultline.actors.machine;

import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.MemoryState;
import io.faultline.config.Experiment;
import io.faultline.config.FileSpec;
import io.faultline.config.GroupTree;
import io.faultline.config.Init;
import io.faultline.config.KernelRule;
import io.faultline.config.Lru;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TaskSpec;
import io.faultline.protocol.VmaMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The two kinds of the kernel's own memory that change what reclaim does. Only page tables use
 * frames.
 */
final class KernelMemory {

  /** In the recorder's guest, ext4 keeps 7 pages with 16 MiB of files, and 15 with 1000 MiB. */
  private static final int LEAST_METADATA_PAGES = 7;

  private static final int BLOCK_GROUP_PAGES = 32_768;

  private KernelMemory() {}

  static void add(Experiment experiment, MemoryState memory) {
    long files = experiment.files().stream().mapToLong(FileSpec::pages).sum();
    memory.metadataPages(
        files == 0 ? 0 : LEAST_METADATA_PAGES + Math.round((double) files / BLOCK_GROUP_PAGES));
    // The exact LRU and a user's policy get exactly as many pages as the limit says.
    boolean ofLinux =
        List.<Lru>of(Lru.CLASSIC, Lru.MULTI_GENERATION).contains(experiment.machine().lru());
    if (!ofLinux
        || experiment.init() == Init.NONE
        || !KernelRule.PAGE_TABLES_ARE_CHARGED.in(experiment.kernel())) {
      return;
    }
    GroupTree tree = experiment.groupTree();
    for (ProcessSpec process : experiment.processes()) {
      Group group = memory.groups().get(process.group().map(tree::index).orElse(GroupTree.ROOT));
      // Without swap, a limit that the pages fit exactly would become a kill.
      if (process.trace().isEmpty()
          && group.swapMax() > 0
          && experiment.machine().swappiness() > 0) {
        long tables = populatedPages(process) / VmaMessage.CountPages.PTES_PER_TABLE;
        group.addPageTables(tables);
        memory.frames().addTables(tables);
      }
    }
  }

  /**
   * The anonymous pages that the setup phase maps. Overlapping regions count up to the size of
   * their VMA.
   */
  private static long populatedPages(ProcessSpec process) {
    Map<String, Long> ofTasks =
        process.tasks().stream()
            .filter(task -> task.life().isPlain() && task.target() == TaskSpec.Target.VMA)
            .collect(
                Collectors.groupingBy(
                    TaskSpec::vma, TreeMap::new, Collectors.summingLong(TaskSpec::pages)));
    return process.vmas().stream()
        .mapToLong(
            vma ->
                vma.populate()
                    ? vma.pages()
                    : Math.min(vma.pages(), ofTasks.getOrDefault(vma.name(), 0L)))
        .sum();
  }
}
