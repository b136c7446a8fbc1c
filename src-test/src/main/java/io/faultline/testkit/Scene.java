package io.faultline.testkit;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.faultline.actors.observe.EventHash;
import io.faultline.actors.virtualtime.Delivery;
import io.faultline.actors.virtualtime.VirtualRuntime;
import io.faultline.config.Interleaving;
import io.faultline.protocol.VirtualClock;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stage on which a few actors of a machine meet in virtual time: spawn while the clock stands,
 * tell, let it run, read the probes. Nothing waits and nothing happens between two calls. Akka's
 * own mailboxes deliver every message.
 */
public final class Scene implements AutoCloseable {

  private final EventHash hash = new EventHash();
  private final VirtualRuntime runtime;
  private Consumer<Object> watcher = message -> {};
  private @Nullable ActorTestKit testKit;
  private boolean closed;

  /** An empty stage at virtual time 0, whose actors take their turns first come, first served. */
  public Scene() {
    this(VirtualRuntime.named("scene"));
  }

  private Scene(VirtualRuntime.Builder stage) {
    runtime =
        stage
            .delivery(Delivery.AKKA)
            .listener(hash.andThen(receiver -> (now, message) -> watcher.accept(message)))
            .start();
  }

  /** An empty stage on which a seed decides the turns within an instant: each is a legal order. */
  public static Scene shuffled(long seed) {
    return new Scene(
        VirtualRuntime.named("scene").interleaving(new Interleaving.Shuffled()).seed(seed));
  }

  /** Shows each further message to somebody, just before its actor gets it. */
  public Scene watchedBy(Consumer<Object> somebody) {
    watcher = somebody;
    return this;
  }

  /** Puts an actor on the stage. */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    requireOpen();
    return runtime.spawn(behavior, name);
  }

  /** Puts a probe on the stage. */
  public <T> Probe<T> probe(String name) {
    return new Probe<>(this, name);
  }

  /** Tells an actor something and lets the present instant come to rest. */
  public <T> void tell(ActorRef<T> receiver, T message) {
    requireOpen();
    runtime.inject(() -> receiver.tell(message));
    advance(0);
  }

  /** Lets time pass, and everything that is due meanwhile happen. */
  public void advance(long nanos) {
    requireOpen();
    runtime.advance(Duration.ofNanos(nanos));
  }

  /** Lets everything happen that is left to do. */
  public void runUntilIdle() {
    requireOpen();
    runtime.runUntilIdle();
  }

  /** The clock that the actors on stage are given. */
  public VirtualClock clock() {
    return runtime;
  }

  /** Virtual time in nanoseconds. */
  public long now() {
    return runtime.now();
  }

  /**
   * Equal for two scenes whose actors got the same messages at the same times, in the same order.
   */
  public String eventHash() {
    return hash.hex();
  }

  /**
   * Akka's TestKit, which ends with the scene. Actors on stage may tell its probes; those live in
   * real time, and must not answer.
   */
  public ActorTestKit testKit() {
    requireOpen();
    if (testKit == null) {
      testKit = ActorTestKit.create("beside-the-scene");
    }
    return testKit;
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the scene is closed");
    }
  }

  /** Ends the actors. Probes can still be read; to play on throws {@link IllegalStateException}. */
  @Override
  public void close() {
    closed = true;
    runtime.close();
    if (testKit != null) {
      testKit.shutdownTestKit();
    }
  }
}
