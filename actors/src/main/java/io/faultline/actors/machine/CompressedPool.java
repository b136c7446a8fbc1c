package io.faultline.actors.machine;

import io.faultline.actors.zswap.PoolLimit;
import io.faultline.actors.zswap.Protections;
import io.faultline.actors.zswap.Zbud;
import io.faultline.actors.zswap.Zpool;
import io.faultline.actors.zswap.Zsmalloc;
import io.faultline.actors.zswap.ZswapEntries;
import io.faultline.actors.zswap.ZswapPool;
import io.faultline.config.CompressionTimes;
import io.faultline.config.Experiment;
import io.faultline.config.GroupSpec;
import io.faultline.config.GroupTree;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.RunClasses;
import io.faultline.config.ZswapSpec;
import java.util.List;

/** Makes the zswap of an experiment. */
final class CompressedPool {

  private static final long PAGE = 4096;

  private CompressedPool() {}

  /** An empty pool. */
  static ZswapPool of(Experiment experiment, RunClasses classes, ZswapSpec spec) {
    Kernel kernel = experiment.kernel();
    PageContents contents = new PageContents(experiment);
    ZswapPool.Rules rules =
        ZswapPool.Rules.of(kernel, spec, contents.compression(CompressionTimes.of(spec)));
    long ram = experiment.machine().memoryPages();
    PoolLimit limit = limit(kernel, spec, ram);
    Zpool zpool =
        spec.zpool() == ZswapSpec.ZpoolKind.ZBUD
            ? new Zbud()
            : new Zsmalloc(KernelRule.ZSMALLOC_CHAIN.in(kernel));
    return new ZswapPool(
        rules,
        new ZswapEntries(experiment.swapAreas().size()),
        zpool,
        limit,
        limits(experiment),
        () -> Protections.of(classes, spec.protection()));
  }

  private static PoolLimit limit(Kernel kernel, ZswapSpec spec, long ram) {
    if (KernelRule.ZSWAP_STORES_EVICT.in(kernel)) {
      return PoolLimit.upTo55(ram, spec.maxPoolPercent());
    }
    return KernelRule.ZSWAP_FULL_AT_LIMIT.in(kernel)
        ? PoolLimit.since610(ram, spec.maxPoolPercent(), spec.acceptThresholdPercent())
        : PoolLimit.upTo69(ram, spec.maxPoolPercent(), spec.acceptThresholdPercent());
  }

  private static ZswapPool.GroupLimit[] limits(Experiment experiment) {
    List<GroupSpec> groups = experiment.groups();
    ZswapPool.GroupLimit[] limits = new ZswapPool.GroupLimit[1 + groups.size()];
    limits[0] = ZswapPool.GroupLimit.NONE;
    GroupTree tree = experiment.groupTree();
    for (int index : tree.subtree(GroupTree.ROOT).subList(1, tree.size())) {
      GroupSpec group = groups.get(index - 1);
      int parent = tree.parent(index);
      long max =
          group.zswapMaxPages() == Long.MAX_VALUE ? Long.MAX_VALUE : group.zswapMaxPages() * PAGE;
      boolean writeback = group.zswapWriteback() && limits[parent].writeback();
      limits[index] = new ZswapPool.GroupLimit(max, writeback, parent);
    }
    return limits;
  }
}
