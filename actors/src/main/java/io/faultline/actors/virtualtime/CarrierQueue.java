package io.faultline.actors.virtualtime;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.typed.internal.adapter.ActorAdapter;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import io.faultline.protocol.MachineActor;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.List$;
import scala.util.control.NonFatal;

/**
 * The messages of an actor, for one carrier, and its turns. What {@link Mailbox#run} does with four
 * atomic operations a message is done here without: no other thread takes turns. Akka's own way is
 * taken when there is a system message, or the actor is suspended or closed.
 */
final class CarrierQueue extends MachineQueue implements Runnable {

  private static final int OPEN = Mailbox.Open();

  private final SingleCarrier carrier;

  /** The oldest message, mostly the only one; in an {@link Envelope} if it came by Akka's way. */
  private @Nullable Object first;

  private final ArrayDeque<Object> later = new ArrayDeque<>(8);
  private int size;
  private @Nullable Mailbox mailbox;
  private boolean runnable;
  private @Nullable MachineActor<?> actor;

  /** Whether the mailbox was open and without system messages, and Akka has not called since. */
  private boolean undisturbed;

  CarrierQueue(
      String receiver, SingleCarrier carrier, DeliveryListener.@Nullable Receiver listener) {
    super(receiver, carrier, listener);
    this.carrier = carrier;
  }

  /**
   * Adds a message, and has the actor take a turn unless it waits for one.
   *
   * @return false, and nothing is done, on any thread but the carrier
   */
  boolean post(Mailbox owner, Object message) {
    if (!carrier.onCarrier()) {
      return false;
    }
    append(message);
    if (!runnable) {
      takeTurn(owner);
    }
    return true;
  }

  /**
   * Has the actor take a turn if it has something to do and waits for none already. Only on the
   * carrier.
   *
   * @return whether it waits for a turn from now on
   */
  boolean registerForTurn(Mailbox owner, boolean hasMessage, boolean hasSystemMessage) {
    undisturbed = false;
    if (runnable || !(hasMessage || owner.canBeScheduledForExecution(false, hasSystemMessage))) {
      return false;
    }
    takeTurn(owner);
    return true;
  }

  private void takeTurn(Mailbox owner) {
    if (mailbox == null) {
      mailbox = owner;
    }
    runnable = true;
    carrier.queue(this);
  }

  /**
   * An actor whose behaviour never changes is handed its message as it is: nobody but the machine
   * tells it anything. Akka asks of each whether it is of this or that interface of its own, and
   * the answer no is dear on a JVM before 23 (JDK-8180450).
   */
  @Override
  public void run() {
    MachineActor<?> known = actor;
    if (known == null || !undisturbed || size == 0) {
      runByAkka(mailbox());
      return;
    }
    Object posted = take();
    Object message = posted instanceof Envelope envelope ? envelope.message() : posted;
    try {
      carrier.deliveries++;
      tellListener(message);
      receive(known, message);
    } finally {
      if (size > 0 || !undisturbed) {
        carrier.queue(this);
      } else {
        runnable = false;
      }
    }
  }

  private void runByAkka(Mailbox owner) {
    try {
      if (isOpen(owner)) {
        Envelope envelope = dequeue();
        if (envelope != null) {
          owner.actor().invoke(envelope);
          actor = machineActor(owner.actor().actor());
        }
      } else {
        owner.run();
      }
    } finally {
      runnable = false;
      registerForTurn(owner, size > 0, false);
      undisturbed = isOpen(owner);
    }
  }

  private static boolean isOpen(Mailbox owner) {
    return owner.currentStatus() == OPEN && !owner.hasSystemMessages();
  }

  private void receive(MachineActor<?> known, Object message) {
    try {
      known.receive(message);
    } catch (Throwable thrown) {
      if (!NonFatal.apply(thrown)) {
        throw thrown;
      }
      failed(message, thrown);
    }
  }

  /** What {@link ActorCell#invoke} does with a failure. */
  private void failed(Object message, Throwable thrown) {
    undisturbed = false;
    ActorCell cell = mailbox().actor();
    cell.currentMessage_$eq(wrapped(message));
    cell.handleInvokeFailure(List$.MODULE$.<ActorRef>empty(), thrown);
    cell.currentMessage_$eq(null);
  }

  /** The behaviour of an actor, for good, if it is one of these and nothing is wrapped round it. */
  private static @Nullable MachineActor<?> machineActor(@Nullable Actor actor) {
    return actor instanceof ActorAdapter<?> adapter
            && adapter.currentBehavior() instanceof MachineActor<?> behavior
        ? behavior
        : null;
  }

  /** The mailbox that it is the queue of, once that has had something to do. */
  Mailbox mailbox() {
    return Objects.requireNonNull(mailbox);
  }

  @Override
  void add(Envelope envelope) {
    append(envelope);
  }

  private void append(Object message) {
    if (size++ == 0) {
      first = message;
    } else {
      later.addLast(message);
    }
  }

  @Override
  @Nullable Envelope poll() {
    return size == 0 ? null : wrapped(take());
  }

  private Envelope wrapped(Object posted) {
    return posted instanceof Envelope envelope
        ? envelope
        : Envelope.apply(posted, ActorRef.noSender(), mailbox().actor().system());
  }

  private Object take() {
    Object oldest = Objects.requireNonNull(first);
    if (--size > 0) {
      first = later.pollFirst();
    }
    return oldest;
  }

  @Override
  void countDelivery() {
    carrier.deliveries++;
  }

  @Override
  void clear() {
    later.clear();
    size = 0;
  }

  @Override
  public int numberOfMessages() {
    return size;
  }

  @Override
  public boolean hasMessages() {
    return size > 0;
  }
}
