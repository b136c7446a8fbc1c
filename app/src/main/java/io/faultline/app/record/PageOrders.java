package io.faultline.app.record;

import io.faultline.config.TaskLife;
import io.faultline.config.TaskSpec;
import io.faultline.config.pattern.AccessPattern;
import io.faultline.config.pattern.PatternSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The pages that tasks will access, drawn here by the emulator's own patterns. So the guest
 * accesses the same pages for the same seed, and spends no time on drawing them.
 */
final class PageOrders {

  /** A task that makes more accesses in one phase starts again with its first draw. */
  static final int MAX_DRAWS = 1 << 22;

  private static final int BACKGROUND_DRAWS = 1 << 20;
  private static final Set<String> CYCLIC = Set.of("sequential", "reverse", "strided");

  private record Key(PatternSpec pattern, int pages, long seed, int draws) {}

  private record Order(String name, TaskSpec work) {}

  private final Map<Key, Order> orders = new LinkedHashMap<>();

  /** The guest's file for a phase of a task. */
  String add(TaskSpec task, TaskSpec work) {
    double accesses = (double) work.accesses() * task.life().repeat();
    int draws = task.background() ? BACKGROUND_DRAWS : (int) Math.min(MAX_DRAWS, accesses);
    Key key =
        CYCLIC.contains(work.pattern().word())
            ? new Key(work.pattern(), work.pages(), 0, work.pages())
            : new Key(work.pattern(), work.pages(), work.seed(), draws);
    String name = "order-" + orders.size();
    return "/runs/" + orders.computeIfAbsent(key, absent -> new Order(name, work)).name();
  }

  /** Whether a task needs more random pages than are drawn for it. */
  static boolean startsOver(TaskSpec task) {
    return task.phases().stream()
        .map(TaskLife.Phase::work)
        .filter(work -> !CYCLIC.contains(work.pattern().word()))
        .anyMatch(work -> (double) work.accesses() * task.life().repeat() > MAX_DRAWS);
  }

  long bytes() {
    return orders.keySet().stream().mapToLong(key -> (long) Integer.BYTES * key.draws()).sum();
  }

  void write(Path directory) throws IOException {
    for (Map.Entry<Key, Order> order : orders.entrySet()) {
      AccessPattern pattern = order.getValue().work().startPattern();
      ByteBuffer pages =
          ByteBuffer.allocate(Integer.BYTES * order.getKey().draws())
              .order(ByteOrder.LITTLE_ENDIAN);
      while (pages.hasRemaining()) {
        pages.putInt(pattern.next());
      }
      Files.write(directory.resolve(order.getValue().name()), pages.array());
    }
  }
}
