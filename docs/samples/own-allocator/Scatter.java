import io.faultline.actors.swap.SlotAllocator;
import io.faultline.actors.swap.SwapMap;
import io.faultline.protocol.Parameters;
import java.util.Random;

/** Hands out a run of consecutive slots, and then jumps to a random place in the area. */
public final class Scatter implements SlotAllocator {
  private final int run;
  private final Random random = new Random(1);
  private int next;
  private int left;

  public Scatter(Parameters p) {
    run = p.integer("run", 64, 1, 1 << 20);
  }

  @Override
  public int choose(SwapMap area, int cpu) {
    if (left == 0) {
      left = run;
      next = random.nextInt(area.size()) / run * run;
    }
    int slot = area.firstFree(next, area.highest());
    if (slot == SwapMap.NONE) {
      slot = area.firstFree(area.lowest(), next);
    }
    left--;
    next = slot + 1;
    return slot;
  }
}
