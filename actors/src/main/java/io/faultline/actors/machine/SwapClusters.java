package io.faultline.actors.machine;

import static io.faultline.actors.swap.ClusterLists.CLUSTER;

import io.faultline.actors.swap.AreaSlots;
import io.faultline.actors.swap.SwapMap;
import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseBits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The clusters of the swap areas at a moment: the order of each, and whose pages it holds. A slot
 * that several processes of a fork family share counts for the first of their VMAs.
 *
 * @param vmas their names, such as {@code p1.v}
 * @param areas in the order of the experiment
 */
public record SwapClusters(List<String> vmas, List<Area> areas) {

  /**
   * A swap area.
   *
   * @param clusters the number of all its clusters
   * @param used those that are not free, in ascending order; the header's and an incomplete last
   *     one never are
   */
  public record Area(String name, int clusters, List<Cluster> used) {}

  /**
   * A cluster that is not free.
   *
   * @param order that of its first allocation
   * @param freeRuns how many more folios of that order fit into it
   * @param shares in the order of the VMAs
   */
  public record Cluster(int index, int order, int freeSlots, int freeRuns, List<Share> shares) {}

  /**
   * The pages of one VMA in one cluster.
   *
   * @param vma index in {@link #vmas}
   * @param whole pages of large folios that still have all their slots
   * @param leftover pages of large folios that have given up some of their slots
   * @param single pages that got their slots one by one
   */
  public record Share(int vma, int whole, int leftover, int single) {}

  static SwapClusters of(MachineState machine) {
    List<Census> areas =
        IntStream.range(0, machine.areas.size())
            .mapToObj(area -> new Census(machine.slots.areas().slots(area)))
            .toList();
    List<VmaState> vmas = MachineWiring.those(ReportOrder.vmas(machine), machine.vmas);
    for (int vma = 0; vma < vmas.size(); vma++) {
      PageTable table = vmas.get(vma).table();
      for (int page = 0; page < table.pages(); page++) {
        long entry = table.entry(page);
        if (entry != SwapEntry.NONE) {
          areas.get(SwapEntry.area(entry)).count(SwapEntry.slot(entry), vma);
        }
      }
    }
    return new SwapClusters(
        vmas.stream().map(vma -> vma.name()).toList(),
        IntStream.range(0, areas.size())
            .mapToObj(area -> areas.get(area).area(machine.areas.get(area).spec().name()))
            .sorted(Comparator.comparing(Area::name))
            .toList());
  }

  /** Counts the pages of one area. */
  private static final class Census {
    private static final int WHOLE = 0;
    private static final int LEFTOVER = 1;
    private static final int SINGLE = 2;

    private final AreaSlots slots;
    private final SparseBits counted = new SparseBits();

    /** By cluster, VMA and kind. */
    private final SortedMap<Integer, SortedMap<Integer, int[]>> pages = new TreeMap<>();

    private int lastFirst;
    private int lastOrder;
    private boolean lastIsWhole;

    Census(AreaSlots slots) {
      this.slots = slots;
    }

    void count(int slot, int vma) {
      if (!counted.get(slot)) {
        counted.set(slot);
        int[] kinds =
            pages
                .computeIfAbsent(slot / CLUSTER, cluster -> new TreeMap<>())
                .computeIfAbsent(vma, owner -> new int[SINGLE + 1]);
        int order = slots.orderOfSlot(slot);
        kinds[order == 0 ? SINGLE : isWhole(slot, order) ? WHOLE : LEFTOVER]++;
      }
    }

    private boolean isWhole(int slot, int order) {
      int first = slot >> order << order;
      if (first != lastFirst || order != lastOrder) {
        lastFirst = first;
        lastOrder = order;
        lastIsWhole =
            IntStream.range(first, first + (1 << order))
                .allMatch(other -> slots.orderOfSlot(other) == order);
      }
      return lastIsWhole;
    }

    Area area(String name) {
      int clusters = slots.pages() / CLUSTER + 1;
      List<Cluster> used = new ArrayList<>();
      for (int index = 0; index < clusters; index++) {
        if (runs(index, SwapMap.MAX_ORDER) == 0) {
          int order = slots.orderOfCluster(index);
          used.add(new Cluster(index, order, runs(index, 0), runs(index, order), shares(index)));
        }
      }
      return new Area(name, clusters, List.copyOf(used));
    }

    private int runs(int cluster, int order) {
      int last = cluster * CLUSTER + CLUSTER - 1;
      int runs = 0;
      int slot = slots.firstFreeRun(cluster * CLUSTER, last, order);
      while (slot != SwapMap.NONE) {
        runs++;
        slot = slots.firstFreeRun(slot + (1 << order), last, order);
      }
      return runs;
    }

    private List<Share> shares(int cluster) {
      List<Share> shares = new ArrayList<>();
      pages
          .getOrDefault(cluster, new TreeMap<>())
          .forEach((vma, n) -> shares.add(new Share(vma, n[WHOLE], n[LEFTOVER], n[SINGLE])));
      return List.copyOf(shares);
    }
  }
}
