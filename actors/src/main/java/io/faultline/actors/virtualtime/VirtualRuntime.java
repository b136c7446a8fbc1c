package io.faultline.actors.virtualtime;

import akka.Done;
import akka.actor.ActorCell;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import io.faultline.config.Interleaving;
import io.faultline.config.Watchdog;
import io.faultline.protocol.VirtualClock;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One machine's actor system and its clock.
 *
 * <p>It starts frozen: {@link #wire} creates the actors while the clock stands at 0. {@link #run}
 * then gives the first messages and comes back when an actor has called {@link #stop}. With {@code
 * fifo} and {@code shuffled} the thread that calls {@code wire}, {@code run}, {@link #runUntilIdle}
 * or {@link #advance} is the carrier while it does, and no other thread takes part; with {@code
 * parallel} it waits for carriers that end before the call returns. These methods must not be
 * called by two threads at once, nor by an actor.
 *
 * <p>References to actors of the machine may be used by its actors and in {@link #inject}, {@code
 * wire} and the kick of {@code run}. A message told by any other thread ends the run with a {@link
 * MachineFailure}.
 */
public final class VirtualRuntime implements VirtualClock, AutoCloseable {

  /**
   * How many turns an instant may have before it is taken for an endless loop, unless set
   * otherwise.
   */
  public static final long DEFAULT_TASKS_PER_INSTANT = 1_000_000;

  private static final String NOBODY_KNOWS = "it is unknown which task waits for what";

  private final Carriers carriers;
  private final Foundation foundation;
  private final ServiceThreads threads;
  private final long id;
  private final ActorSystem<Guardian.Wire> system;
  private long seed;
  private Supplier<String> whoWaits = () -> NOBODY_KNOWS;
  private final List<UserActor<?, ?>> userActors = new ArrayList<>();
  private @Nullable Watchdog watchdog;
  private Consumer<Watchdog.Stall> onStall = stall -> {};

  /** Set once a carrier is stuck in a user's class. Nothing can run or be stopped after that. */
  private @Nullable MachineFailure stalled;

  private boolean closed;

  private VirtualRuntime(Builder settings) {
    this.seed = settings.seed;
    String name = settings.name.replaceAll("[^a-zA-Z0-9_-]", "-").replaceAll("^[-_]+", "");
    if (name.isEmpty()) {
      name = "machine";
    }
    this.carriers = carriers(name, settings);
    this.threads = new ServiceThreads(name);
    this.foundation = new Foundation(carriers, settings.delivery, settings.listener, threads);
    this.id = RuntimeRegistry.add(foundation);
    Hold untilReady = carriers.hold();
    boolean started = false;
    try {
      this.system = SystemFactory.create(Guardian.create(untilReady::close), name, id);
      started = true;
    } finally {
      if (!started) {
        RuntimeRegistry.remove(id);
      }
    }
    carriers.drive(() -> {}, 0);
  }

  private static Carriers carriers(String name, Builder settings) {
    long limit = settings.tasksPerInstant;
    if (settings.interleaving instanceof Interleaving.Parallel parallel) {
      return new ParallelCarriers(name, parallel.carriers(), limit);
    }
    if (settings.interleaving instanceof Interleaving.Shuffled) {
      return new SingleCarrier(new ShuffledBag(), limit, true);
    }
    return new SingleCarrier(new FifoQueue(), limit, settings.stepByStep);
  }

  /**
   * Begins the description of a runtime: {@code fifo}, seed 1, no listener, until set otherwise.
   *
   * @param name of the actor system and its threads; what Akka does not allow in a name becomes a
   *     dash
   */
  public static Builder named(String name) {
    return new Builder(name);
  }

  /** The settings of a runtime that is not started yet. */
  public static final class Builder {

    private final String name;
    private Interleaving interleaving = new Interleaving.Fifo();
    private long seed = 1;
    private boolean stepByStep;
    private Delivery delivery = Delivery.FAST;
    private long tasksPerInstant = DEFAULT_TASKS_PER_INSTANT;
    private @Nullable DeliveryListener listener;

    private Builder(String name) {
      this.name = name;
    }

    /** In which order actors take their turns within an instant. */
    public Builder interleaving(Interleaving order) {
      this.interleaving = order;
      return this;
    }

    /** Seeds the order of turns of {@code shuffled}. */
    public Builder seed(long value) {
      this.seed = value;
      return this;
    }

    /**
     * How many turns an instant may have before the run fails: a loop in zero time would stop the
     * clock for ever.
     *
     * @param limit at least 1; a turn is one message to one actor
     * @throws IllegalArgumentException if the limit is below 1
     */
    public Builder tasksPerInstant(long limit) {
      if (limit < 1) {
        throw new IllegalArgumentException("an instant needs at least one turn, not " + limit);
      }
      this.tasksPerInstant = limit;
      return this;
    }

    /** Whether {@link #quietNanos} is always 0, as it is in all orders but {@code fifo}. */
    public Builder stepByStep(boolean always) {
      this.stepByStep = always;
      return this;
    }

    /** How messages get to their actors; {@link Delivery#FAST} unless set. */
    public Builder delivery(Delivery way) {
      this.delivery = way;
      return this;
    }

    /** Who sees each delivery; null for nobody, which costs nothing. */
    public Builder listener(@Nullable DeliveryListener deliveries) {
      this.listener = deliveries;
      return this;
    }

    /** Whether a runtime of these settings can serve another machine afterwards. */
    boolean reusable() {
      return !(interleaving instanceof Interleaving.Parallel);
    }

    /** Whether other settings differ in no more than their seed and their listener. */
    boolean isLike(Builder other) {
      return name.equals(other.name)
          && interleaving.getClass() == other.interleaving.getClass()
          && stepByStep == other.stepByStep
          && delivery == other.delivery
          && tasksPerInstant == other.tasksPerInstant;
    }

    /** Starts the actor system, frozen at virtual time 0. */
    public VirtualRuntime start() {
      return new VirtualRuntime(this);
    }
  }

  /** Makes a call of a user's class that does not return a {@link MachineFailure}. */
  public void watch(Watchdog.Limits limits) {
    watch(limits, stall -> {});
  }

  /** The same, and passes such a call on once the run has been given up. */
  public void watch(Watchdog.Limits limits, Consumer<Watchdog.Stall> onStall) {
    this.onStall = onStall;
    watchdog = new Watchdog(limits, foundation::deliveries, carriers::crew);
  }

  /** Lets the report of a stuck carrier name a user's actor. */
  void add(UserActor<?, ?> actor) {
    userActors.add(actor);
  }

  private Carriers.Rest drive(Runnable first, long horizon) {
    if (stalled != null) {
      throw stalled;
    }
    if (watchdog == null) {
      return carriers.drive(first, horizon);
    }
    try {
      // An actor may not rely on its thread, and its waits often ignore an interrupt.
      Supplier<Carriers.Rest> work = () -> carriers.drive(first, horizon);
      return userActors.isEmpty() ? watchdog.run(work) : watchdog.runApart(work);
    } catch (Watchdog.Stall stall) {
      stalled = MachineFailure.ofUserClass(describe(stall), stall);
      RuntimeRegistry.remove(id);
      carriers.fail(stalled); // The run must not continue if the call returns after all.
      onStall.accept(stall);
      throw stalled;
    }
  }

  private String describe(Watchdog.Stall stall) {
    Mailbox mailbox = foundation.userTurns.mailbox();
    ActorCell cell = mailbox == null ? null : mailbox.actor();
    if (cell != null) {
      Envelope envelope = cell.currentMessage();
      for (UserActor<?, ?> actor : userActors) {
        if (actor.isOrHasChild(cell.self().path())) {
          return actor.describeStall(
              cell.self().path(), envelope == null ? null : envelope.message(), stall.problem());
        }
      }
    }
    cell = carriers.runningActor();
    Envelope envelope = cell == null ? null : cell.currentMessage();
    return cell == null || envelope == null || !stall.isCalledByAkka()
        ? String.valueOf(stall.getMessage())
        : "the actor %s %s, on %s"
            .formatted(ActorName.of(cell.self()), stall.problem(), envelope.message());
  }

  /** Says, for the report of a deadlock, who waits for whom. Called when all actors are at rest. */
  public void whoWaits(Supplier<String> report) {
    whoWaits = report;
  }

  /**
   * Registers what is called on a carrier whenever an instant has no runnable actor left, before
   * the clock moves on or the run comes to rest. It gets the virtual time in nanoseconds, may read
   * the actors' state, and ends the run by throwing.
   */
  public void onQuiescent(LongConsumer listener) {
    carriers.onQuiescent(listener);
  }

  /** Sets who hears of each new instant, before its timers fire. */
  public void onAdvance(LongConsumer listener) {
    carriers.onAdvance(listener);
  }

  /**
   * Creates actors while the clock stands.
   *
   * @param wiring gets the context of the guardian, whose children the machine's actors are
   * @return what the wiring returned, after all that it started in this instant is done
   * @throws MachineFailure if the wiring or an actor failed
   */
  public <R> R wire(Function<ActorContext<?>, R> wiring) {
    carriers.reseed(seed);
    AtomicReference<@Nullable R> result = new AtomicReference<>();
    inGuardian(context -> result.set(wired(wiring, context)));
    R made = result.get();
    if (made == null) {
      throw new IllegalStateException("the wiring returned nothing");
    }
    return made;
  }

  private void inGuardian(Consumer<ActorContext<?>> work) {
    drive(() -> system.tell(new Guardian.Wire(work)), carriers.now());
  }

  private <R> @Nullable R wired(Function<ActorContext<?>, R> wiring, ActorContext<?> context) {
    try {
      return wiring.apply(context);
    } catch (RuntimeException failure) { // the guardian must outlive it, to be stopped in order
      carriers.fail(new MachineFailure("the wiring failed: " + failure, failure));
      return null;
    }
  }

  /**
   * Creates one actor while the clock stands.
   *
   * @param name unique among the guardian's children
   * @throws MachineFailure if the actor fails while it starts
   */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    return wire(context -> context.spawn(behavior, name));
  }

  /**
   * Makes an actor handle each message while no other actor handles one, so that it may use their
   * state. They may still have messages waiting. With one carrier, every turn is exclusive already.
   */
  public <T> Behavior<T> exclusive(Class<T> messages, Behavior<T> behavior) {
    return carriers instanceof ParallelCarriers parallel
        ? Behaviors.intercept(() -> new ExclusiveTurns<>(messages, parallel), behavior)
        : behavior;
  }

  /**
   * Runs the machine from its first messages to its end.
   *
   * @param kick tells the first messages, on a carrier
   * @throws MachineFailure if an actor failed or stopped, a message was lost, or an instant would
   *     not end
   * @throws Deadlock if nothing is left to do and nobody has called {@link #stop}
   */
  public void run(Runnable kick) {
    carriers.reseed(seed);
    if (drive(kick, Long.MAX_VALUE) == Carriers.Rest.IDLE) {
      throw new Deadlock(
          "deadlock at " + carriers.time() + ": nothing is left to do; " + whoWaits.get());
    }
  }

  /**
   * Runs until no actor is runnable and no timer is left, or one has called {@link #stop}.
   *
   * @throws MachineFailure as {@link #run}
   */
  public void runUntilIdle() {
    drive(() -> {}, Long.MAX_VALUE);
  }

  /**
   * Runs all that is due up to a later instant, where the clock then stands, unless an actor has
   * called {@link #stop}.
   *
   * @param duration virtual time from now, at least 0
   * @throws MachineFailure as {@link #run}
   */
  public void advance(Duration duration) {
    long horizon = Math.addExact(now(), duration.toNanos());
    if (drive(() -> {}, horizon) != Carriers.Rest.ENDED) {
      carriers.standAt(horizon);
    }
  }

  /**
   * Ends the run in the delivery that calls it: no other message is received. Only for actors of
   * the machine.
   */
  public void stop() {
    if (!carriers.onCarrier()) {
      throw new IllegalStateException("a run is ended by an actor of its machine");
    }
    carriers.stop();
  }

  /**
   * Ends the run with a cause, which {@link #run} throws as a {@link MachineFailure}. From any
   * thread.
   */
  public void fail(Throwable cause) {
    carriers.fail(
        cause instanceof MachineFailure failure
            ? failure
            : new MachineFailure("the run was ended at " + carriers.time() + ": " + cause, cause));
  }

  /** Later failures give their time in microseconds from now, as the story of a run does. */
  public void countFromNow() {
    carriers.origin = now();
  }

  /** Nanoseconds as a number of microseconds, with all digits. */
  public static String micros(long nanos) {
    return BigDecimal.valueOf(nanos, 3).toPlainString();
  }

  /**
   * Brings something in from outside: it is run on a carrier, in the present instant. From any
   * thread; what is injected while nothing runs waits for the next run.
   */
  public void inject(Runnable task) {
    carriers.execute(task);
  }

  /**
   * Holds the clock for work that is done off the machine: it does not move from the return of this
   * method until the hold is closed, and a run with nothing to do waits. From any thread.
   */
  public Hold hold() {
    return carriers.hold();
  }

  /**
   * Lets the carrier wait for a test, whose messages to the machine are then sent in this instant.
   *
   * @return whether the test sent any
   */
  public boolean pauseFor(Thread test, Runnable wait) {
    boolean any = foundation.pause.during(test, wait);
    if (any) {
      carriers.execute(() -> {}); // The instant comes to rest once more.
    }
    return any;
  }

  /** Makes the clock visit an instant, even if nothing else is due then. Only on a carrier. */
  public void visitAfter(long delayNanos) {
    carriers.schedule(
        delayNanos,
        new Timer() {
          @Override
          void fire() {}
        });
  }

  @Override
  public long now() {
    return carriers.now();
  }

  @Override
  public <T> void tellAfter(long delayNanos, ActorRef<T> receiver, T message) {
    if (delayNanos > 0) {
      carriers.schedule(delayNanos, carriers.freeTimer().set(receiver, message));
    } else if (delayNanos == 0) {
      receiver.tell(message);
    } else {
      throw new IllegalArgumentException("a delay must be at least 0, not " + delayNanos);
    }
  }

  /** Like {@link #tellAfter}, for a user's actor. */
  <T> void tellAfterForUser(long delayNanos, ActorRef<T> receiver, T message) {
    if (delayNanos <= 0) {
      tellAfter(delayNanos, receiver, message);
      return;
    }
    carriers.schedule(
        delayNanos,
        new Timer() {
          @Override
          void fire() {
            receiver.tell(message);
          }

          @Override
          boolean isOfUser() {
            return true;
          }
        });
  }

  /** When the timers of users' actors are due, if no others keep the run going; otherwise empty. */
  public long[] loneTimersOfUsers() {
    long[] instants = carriers.timers.instantsOfUsers();
    int others = carriers.timers.size() - carriers.backgroundTimers.getPlain() - instants.length;
    return others == 0 ? instants : new long[0];
  }

  /**
   * The clock for actors that poll for ever. Its timers fire like any other, but a run that has
   * only them left has nothing to do, so they neither keep it alive nor hide a {@link Deadlock}.
   */
  public VirtualClock backgroundClock() {
    return new BackgroundClock(carriers);
  }

  @Override
  public long quietNanos() {
    return carriers.quietNanos();
  }

  /**
   * Keeps actors from combining steps across a future instant, so that the state before it is the
   * same as in a run step by step. Each call replaces the previous instant.
   */
  public void observeAt(long instant) {
    carriers.observeAt(instant);
  }

  @Override
  public <T> ActorRef<T> shortcut(ActorRef<T> actor) {
    return Shortcut.to(actor);
  }

  /** When the next timer is due; {@link Long#MAX_VALUE} if none could keep the run going. */
  public long nextEventAt() {
    return carriers.outOfTimers() ? Long.MAX_VALUE : carriers.timers.nextAt();
  }

  /** How many messages the machine's actors have received. Only at rest. */
  public long deliveries() {
    return foundation.deliveries();
  }

  /** The actor system, for the probes of a test. */
  public ActorSystem<?> system() {
    return system;
  }

  /**
   * Stops the machine's actors and sets the clock back to 0.
   *
   * @return whether all are gone, so that another machine can be wired
   */
  boolean vacate() {
    carriers.beginClosing();
    foundation.clearQueues();
    inGuardian(context -> Guardian.machineActors(context).forEach(context::stop));
    AtomicBoolean empty = new AtomicBoolean();
    inGuardian(context -> empty.set(Guardian.machineActors(context).isEmpty()));
    foundation.forgetQueues();
    foundation.listener(null);
    carriers.reopen();
    whoWaits = () -> NOBODY_KNOWS;
    userActors.clear();
    watchdog = null;
    return empty.get();
  }

  VirtualRuntime reusedWith(Builder settings) {
    seed = settings.seed;
    foundation.listener(settings.listener);
    return this;
  }

  /** Stops all actors where they stand and waits until every thread of the machine has ended. */
  @Override
  public void close() {
    if (closed || stalled != null) {
      return;
    }
    closed = true;
    carriers.beginClosing();
    foundation.clearQueues();
    terminate();
    threads.join();
    RuntimeRegistry.remove(id);
  }

  /** An interruption is kept for the caller: half a stop would leave threads behind. */
  private void terminate() {
    Hold untilTerminated = carriers.hold();
    CompletableFuture<Done> terminated =
        system
            .getWhenTerminated()
            .toCompletableFuture()
            .whenComplete((done, failure) -> untilTerminated.close());
    boolean interrupted = Thread.interrupted();
    drive(system::terminate, carriers.now());
    while (!terminated.isDone()) {
      interrupted |= Thread.interrupted();
      drive(() -> {}, carriers.now());
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
