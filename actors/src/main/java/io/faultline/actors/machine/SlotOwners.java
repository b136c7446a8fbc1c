package io.faultline.actors.machine;

import io.faultline.actors.vma.PageTable;
import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.table.SparseInts;
import java.util.ArrayList;
import java.util.List;

/**
 * Whose page each slot of the swap areas holds at a moment. A page that is in memory and still has
 * its slot counts; a slot that several processes of a fork family share counts once.
 */
public final class SlotOwners {

  /**
   * A swap area.
   *
   * @param name of the area
   * @param slots one more than the highest slot number; slot 0 holds the area's header
   * @param extents in the order of the slots; those in between hold nobody's page
   */
  public record Area(String name, int slots, List<Extent> extents) {}

  /**
   * Adjacent slots with pages of one VMA, in whatever order.
   *
   * @param vma index in {@link #vmas}
   */
  public record Extent(int firstSlot, int slots, int vma) {}

  private final String moment;
  private final List<String> vmas;
  private final List<Area> areas;

  private SlotOwners(String moment, List<String> vmas, List<Area> areas) {
    this.moment = moment;
    this.vmas = vmas;
    this.areas = areas;
  }

  static SlotOwners of(String moment, MachineState machine) {
    SparseInts[] owners = SparseInts.tables(machine.areas.size());
    List<VmaState> vmas = MachineWiring.those(ReportOrder.vmas(machine), machine.vmas);
    for (int vma = 0; vma < vmas.size(); vma++) {
      PageTable table = vmas.get(vma).table();
      for (int page = 0; page < table.pages(); page++) {
        long entry = table.entry(page);
        if (entry != SwapEntry.NONE) {
          owners[SwapEntry.area(entry)].set(SwapEntry.slot(entry), vma + 1);
        }
      }
    }
    List<Area> areas = new ArrayList<>();
    for (int area = 0; area < owners.length; area++) {
      String name = machine.areas.get(area).spec().name();
      int size = machine.slots.areas().slots(area).size();
      areas.add(new Area(name, size, extents(owners[area], size)));
    }
    return new SlotOwners(
        moment,
        vmas.stream().map(vma -> vma.name()).toList(),
        ReportOrder.byName(areas, Area::name));
  }

  /** {@code owners} has one more than the VMA of each slot. */
  private static List<Extent> extents(SparseInts owners, int size) {
    List<Extent> extents = new ArrayList<>();
    int slot = (int) owners.next(0, size);
    while (slot < size) {
      int owner = owners.get(slot);
      int end = slot + 1;
      while (owners.get(end) == owner) {
        end++;
      }
      extents.add(new Extent(slot, end - slot, owner - 1));
      slot = (int) owners.next(end, size);
    }
    return List.copyOf(extents);
  }

  /** {@code start} or {@code end} of the measured phase. */
  public String moment() {
    return moment;
  }

  /** Names of the VMAs, such as {@code p1.v}, tmpfs objects last. */
  public List<String> vmas() {
    return vmas;
  }

  /** In the order of the experiment. */
  public List<Area> areas() {
    return areas;
  }
}
