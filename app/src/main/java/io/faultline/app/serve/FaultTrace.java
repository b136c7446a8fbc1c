package io.faultline.app.serve;

import io.faultline.actors.vma.VmaState;
import io.faultline.protocol.Stall;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What has been seen of one swap fault. Times are those of the machine's clock. */
final class FaultTrace {

  /**
   * A message of the fault.
   *
   * @param sender the name of an actor
   * @param hasPage of a lookup, whether the swap cache has the page; of a completed read, whether
   *     the faulting page is in it
   */
  record Delivery(long nanos, String sender, String receiver, Object message, boolean hasPage) {}

  /** The messages of a direct reclaim, which count as one step. */
  static final class Reclaim {
    final Map<String, Integer> messages = new LinkedHashMap<>();
    @Nullable Stall cause;
    int freed;
    int writing;
  }

  /**
   * What a hit counter has decided.
   *
   * @param previous the counter's window before; 0 if that is unknown
   */
  record Decision(int window, int[] taken, boolean stolen, int previous) {}

  final long number;
  final long nanos;
  final int task;
  final VmaState vma;
  final int page;
  final long accessedAt;

  /** Its position among the faults of the task's run of accesses. */
  final int inRun;

  /** The {@code Touch} or {@code Replay} of that run. */
  final Delivery touch;

  final List<Delivery> deliveries = new ArrayList<>();
  final Set<Fault.Kind> kinds = EnumSet.of(Fault.Kind.ANY);
  List<WindowPages.Slot> slots = List.of();
  @Nullable Decision decision;
  long entry;
  long touchedAt;
  long latencyNanos;

  /** When the VMA got the page; -1 while the fault waits for it. */
  long servedAt = -1;

  /** Whether it waits for another thread's fault on the same page. */
  boolean following;

  boolean charging;
  @Nullable Reclaim reclaim;
  final List<Long> requests = new ArrayList<>(1);

  /** Its read from the backing device of zram. */
  @Nullable Delivery backingRead;

  FaultTrace(long number, long nanos, int task, VmaState vma, Delivery touch) {
    this.number = number;
    this.nanos = nanos;
    this.task = task;
    this.vma = vma;
    this.page = vma.pageInFault(task);
    this.accessedAt = vma.accessedAt(task);
    this.inRun = vma.earlierFaults(task);
    this.touch = touch;
  }

  /** The actor of the faulting VMA. */
  String vmaActor() {
    return touch.receiver();
  }

  void add(long now, String sender, String receiver, Object message) {
    deliveries.add(new Delivery(now, sender, receiver, message, false));
  }

  /** The actor that has received a message of the fault. */
  String receiverOf(Class<?> message) {
    return deliveries.stream()
        .filter(delivery -> message.isInstance(delivery.message()))
        .findFirst()
        .orElseThrow()
        .receiver();
  }
}
