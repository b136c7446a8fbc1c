package io.faultline.actors.virtualtime;

import akka.dispatch.Envelope;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The queue of a mailbox that Akka itself runs. Several carriers may add messages at once. */
final class SharedQueue extends MachineQueue {

  private final ConcurrentLinkedQueue<Envelope> messages = new ConcurrentLinkedQueue<>();
  private final Carriers carriers;

  /** Counted here only if there are several carriers, which cannot share a counter. */
  private long deliveries;

  SharedQueue(String receiver, Carriers carriers, DeliveryListener.@Nullable Receiver listener) {
    super(receiver, carriers, listener);
    this.carriers = carriers;
  }

  @Override
  void add(Envelope envelope) {
    messages.add(envelope);
  }

  @Override
  @Nullable Envelope poll() {
    return messages.poll();
  }

  @Override
  void countDelivery() {
    if (carriers instanceof SingleCarrier) {
      carriers.deliveries++;
    } else {
      deliveries++;
    }
  }

  long deliveries() {
    return deliveries;
  }

  @Override
  void clear() {
    messages.clear();
  }

  @Override
  public int numberOfMessages() {
    return messages.size();
  }

  @Override
  public boolean hasMessages() {
    return !messages.isEmpty();
  }
}
