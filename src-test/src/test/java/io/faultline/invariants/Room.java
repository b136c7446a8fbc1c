package io.faultline.invariants;

import io.faultline.actors.memory.Watermarks;
import io.faultline.config.Experiment;
import io.faultline.config.Footprint;
import io.faultline.config.GroupSpec;
import io.faultline.config.GroupTree;
import io.faultline.config.KernelRule;
import io.faultline.config.ObjectSpec;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.UsedSwapSpec;
import io.faultline.config.VmaSpec;
import io.faultline.config.ZswapSpec;
import io.faultline.device.Zram;

/** Decides from an experiment alone whether an OOM kill would certainly be wrong. */
final class Room {

  /** The reclaimable pages that the machine and each cgroup need: two batches of reclaim. */
  static final int WORKING_PAGES = 64;

  private static final int PAGES_PER_BLOCK = 8;
  private static final int SIZE_CLASSES = 255;

  private Room() {}

  /** The swap slots for so many pages. Each CPU may also hold a cluster of 512 slots. */
  static int slotsFor(long pages, int cpus) {
    return Math.toIntExact(pages + 512L * cpus);
  }

  /** The most pages that VMAs, objects and builds can have at one time. */
  static long pages(Experiment experiment) {
    return experiment.processes().stream()
            .map(process -> process.forkOf().map(experiment::process).orElse(process))
            .flatMap(process -> process.vmas().stream())
            .mapToLong(VmaSpec::pages)
            .sum()
        + experiment.usedSwap().map(UsedSwapSpec::pages).orElse(0)
        + experiment.objects().stream().mapToLong(ObjectSpec::pages).sum()
        + experiment.builds().stream().mapToLong(b -> (long) b.jobs() * b.mostPages()).sum();
  }

  /** Whether every page can be swapped out, and enough memory remains to work in. */
  static boolean isLeftIn(Experiment experiment) {
    long pages = pages(experiment);
    long memory = experiment.machine().memoryPages();
    long slots = 0;
    long zram = 0;
    for (SwapAreaSpec area : experiment.swapAreas()) {
      if (experiment.device(area.device()).figures() instanceof Zram device) {
        if (device.limitPages() > 0) {
          return false; // A page that zram rejects is not offered to the next area.
        }
        zram += area.pages();
      } else if (experiment.device(area.device()).errors().chance(true) > 0) {
        return false; // A page keeps its slot on the failing drive.
      } else if (KernelRule.KILLS_DESPITE_SWAP_WRITES.in(experiment.kernel())
          && !experiment.machine().waitsForSwapWrites()) {
        return false; // All pages can be in the queue of the drive.
      }
      if (experiment.swapoffs().stream().noneMatch(off -> off.area().equals(area.name()))) {
        slots += area.pages() - 1;
      }
    }
    long pool =
        experiment
            .zswap()
            .map(z -> memory * z.maxPoolPercent() / 100 + excess(experiment))
            .orElse(0L);
    long compressed = zsmallocPages(Math.min(zram, pages)) + pool; // hibernation cannot reclaim it
    long unavailable =
        compressed
            + Watermarks.of(experiment.machine(), experiment.kernel()).min()
            + experiment.groups().stream().mapToLong(g -> g.protection().minPages()).sum();
    return experiment.machine().swappiness() > 0
        && experiment.machine().minTtlMillis() == 0
        && experiment.hibernation().stream().allMatch(image -> image.imagePages() >= compressed)
        && slots >= slotsFor(pages, experiment.machine().cpus())
        && memory - unavailable >= workingPages(experiment)
        && experiment.groups().stream().allMatch(group -> isLeftIn(experiment, group, pool));
  }

  /** Zswap checks its limit once for a large folio, so the pool may exceed it by that folio. */
  private static long excess(Experiment experiment) {
    int folio = new Footprint(experiment).largestFolioPages();
    boolean whole = folio > 1 && KernelRule.ZSWAP_STORES_LARGE_FOLIOS.in(experiment.kernel());
    return whole ? zsmallocPages(folio) : 0;
  }

  /** A store that copies a shared page holds its whole folio while it waits for memory. */
  private static long workingPages(Experiment experiment) {
    boolean forks = experiment.processes().stream().anyMatch(each -> each.forkOf().isPresent());
    return WORKING_PAGES + (forks ? new Footprint(experiment).largestFolioPages() - 1L : 0);
  }

  /** The memory for so many objects. The first object of a size class takes a whole block. */
  private static long zsmallocPages(long objects) {
    return objects + (PAGES_PER_BLOCK - 1) * Math.min(objects, SIZE_CLASSES);
  }

  /**
   * A cgroup is charged for its pages in zswap, and only the shrinker can reclaim those. A user's
   * protection may keep it from doing so.
   */
  private static boolean isLeftIn(Experiment experiment, GroupSpec group, long pool) {
    boolean shrinks =
        experiment
            .zswap()
            .filter(ZswapSpec::shrinkerEnabled)
            .filter(zswap -> ZswapSpec.Protection.BUILT_IN.contains(zswap.protection()))
            .isPresent();
    long compressed = shrinks ? 0 : Math.min(pool, group.zswapMaxPages());
    GroupTree tree = experiment.groupTree();
    long protectedBelow =
        tree.subtree(tree.index(group.name())).stream()
            .skip(1)
            .mapToLong(index -> experiment.groups().get(index - 1).protection().minPages())
            .sum();
    return group.memoryMaxPages() - compressed - protectedBelow >= workingPages(experiment)
        && group.limits().swapMaxPages() == Long.MAX_VALUE
        && group.zswapWriteback();
  }
}
