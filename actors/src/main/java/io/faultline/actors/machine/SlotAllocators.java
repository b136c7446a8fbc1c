package io.faultline.actors.machine;

import io.faultline.actors.swap.ClusterLists;
import io.faultline.actors.swap.HddSlots;
import io.faultline.actors.swap.SlotAllocator;
import io.faultline.actors.swap.SsdClusters;
import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.RunClasses;
import io.faultline.config.Seeds;
import io.faultline.config.SlotAllocatorSpec;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.pattern.SplitMix64;

/** Makes the slot allocator that an experiment selects. */
final class SlotAllocators {

  private SlotAllocators() {}

  /** A new instance of the user class that an experiment selects. */
  static SlotAllocator userClass(Experiment experiment, RunClasses classes) {
    String name = experiment.machine().slotAllocator().word();
    return classes.create("machine.slot-allocator", "allocator", name, SlotAllocator.class);
  }

  /** A new allocator for an area. */
  static SlotAllocator of(
      Experiment experiment,
      RunClasses classes,
      SwapAreaSpec area,
      boolean rotational,
      boolean synchronous) {
    SlotAllocatorSpec spec = experiment.machine().slotAllocator();
    Kernel kernel = spec.builtIn(experiment.kernel()).orElse(null);
    if (kernel == null) {
      return userClass(experiment, classes);
    } else if (rotational
        ? KernelRule.ROTATIONAL_AREAS_HAVE_CLUSTER_LISTS.in(kernel)
        : KernelRule.CLUSTER_LISTS.in(kernel)) {
      boolean discards =
          area.discard().ofFreedClusters() && experiment.device(area.device()).supportsDiscard();
      return new ClusterLists(
          search(kernel, synchronous, discards),
          ClusterLists.CLUSTER,
          KernelRule.FREE_CLUSTERS_IN_COLUMNS.in(kernel));
    } else if (rotational) {
      return KernelRule.HDD_SCAN_SINCE_5_8.in(kernel)
          ? HddSlots.since58()
          : new HddSlots(KernelRule.SLOT_CLUSTER_PAGES.in(kernel));
    } else if (KernelRule.SSD_CLUSTERS_PER_CPU.in(kernel)) {
      return new SsdClusters(
          firstSlot(kernel, experiment, area),
          KernelRule.SLOT_CLUSTER_PAGES.in(kernel),
          KernelRule.FREE_CLUSTERS_IN_COLUMNS.in(kernel));
    }
    return HddSlots.withoutSeeks(firstSlot(kernel, experiment, area));
  }

  /** Source: {@code cluster_alloc_swap_entry} in mm/swapfile.c, 6.12 and 7.3 [V]. */
  private static ClusterLists.Search search(Kernel kernel, boolean synchronous, boolean discards) {
    boolean prefersRoom = KernelRule.CLUSTERS_WITH_ROOM_FIRST.in(kernel);
    boolean exempt = discards || (!synchronous && KernelRule.DRIVES_TAKE_FREE_CLUSTERS.in(kernel));
    return new ClusterLists.Search(
        // The preference builds on relocate_cluster. Without that, all CPUs would take one cluster.
        prefersRoom || KernelRule.USED_CLUSTER_IS_FRAGMENTED.in(kernel),
        KernelRule.HDD_SHARES_CLUSTER.in(kernel),
        KernelRule.CPU_KEEPS_AREA.in(kernel),
        KernelRule.SCANS_ONE_FRAGMENTED_CLUSTER.in(kernel),
        prefersRoom && !exempt);
  }

  /** {@code cluster_next} after {@code swapon} on a device that does not rotate. */
  private static int firstSlot(Kernel kernel, Experiment experiment, SwapAreaSpec area) {
    if (!KernelRule.SWAPON_DRAWS_FIRST_SLOT.in(kernel)) {
      return 1;
    }
    String identity =
        experiment.order().identity("area", experiment.swapAreas().indexOf(area), area.name());
    SplitMix64 draws = new SplitMix64(Seeds.derive(experiment.seed(), "swapon-" + identity));
    return 1 + draws.nextBelow(Math.toIntExact(area.pages()) - 1);
  }
}
