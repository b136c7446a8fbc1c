import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.lru.EvictionPolicy;
import io.faultline.actors.swap.SlotAllocator;
import io.faultline.actors.swap.SwapMap;
import io.faultline.actors.zswap.ShrinkerProtection;
import io.faultline.protocol.Parameters;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.TestMemory;
import io.faultline.testkit.TestSwapArea;
import io.faultline.testkit.TestZswapList;
import java.util.ArrayDeque;

/** A program for the second 0.2.0, which added three policies and parameters. Do not edit it. */
public final class Client {

  public static final class Fifo implements EvictionPolicy {
    private final ArrayDeque<Integer> queue = new ArrayDeque<>();
    private final boolean spares;

    public Fifo(Parameters parameters) {
      spares = parameters.flag("spares", false);
    }

    @Override
    public void added(int frame, int refaultDistance) {
      queue.add(frame);
    }

    @Override
    public int nextCandidate() {
      return queue.remove();
    }

    @Override
    public void putBack(int frame) {
      queue.add(frame);
    }

    @Override
    public void removed(int frame) {
      queue.remove(frame);
    }

    @Override
    public boolean evicts(int frame, boolean referenced) {
      return !(spares && referenced);
    }
  }

  public static final class Lowest implements SlotAllocator {
    @Override
    public int choose(SwapMap map, int cpu) {
      return map.firstFree(1, map.size() - 1);
    }
  }

  public static void main(String[] arguments) {
    TestMemory memory = new TestMemory(new Fifo(Parameters.defaults()), 2).touch(1, 2, 3);
    assertThat(memory.evicted()).containsExactly(1);
    assertThat(memory.resident()).containsExactlyInAnyOrder(2, 3);
    assertThat(memory.faults()).isEqualTo(3);

    TestSwapArea area = TestSwapArea.of(new Lowest(), 64, 1);
    assertThat(area.allocate(0, 3)).containsExactly(1, 2, 3);
    area.free(2);
    assertThat(area.map().isFree(2)).isTrue();

    ShrinkerProtection everything = entries -> 0;
    TestZswapList list = TestZswapList.of(everything);
    list.store(4);
    assertThat(list.shrink(4)).isZero();
    assertThat(list.size()).isEqualTo(4);

    Scenario limited =
        Scenario.text(
                """
                devices.d.model = nvme
                swap.s { device = d, size = 4MiB }
                groups.g.memory-max = 512KiB
                processes.p { group = g, vmas.v.pages = 256, tasks.t { vma = v, pattern = sequential } }
                """)
            .evictedBy(Fifo.class)
            .withParameter(Fifo.class, "spares", true)
            .slotsChosenBy(Lowest.class)
            .withFastDelivery();
    assertThat(assertThatRun(limited).keepsInvariants().value("pswpin")).isPositive();
  }
}
