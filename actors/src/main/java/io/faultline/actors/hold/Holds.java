package io.faultline.actors.hold;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.config.Schedule;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.Dispatched;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage.PteChecked;
import io.faultline.protocol.ZswapMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds threads at preemption points. In the kernel's code, a thread is the message that continues
 * its work. An interceptor takes that message out before its actor sees it, and the thread gives up
 * its CPU. After the release, the thread waits for a CPU and then continues.
 *
 * <p>The interceptors of all actors share this object, so the machine must have one carrier.
 */
public final class Holds {

  /** A hold of a schedule ends after this much virtual time, even if other threads could run on. */
  public static final long LONGEST_NANOS = 1_000_000_000;

  /** The log keeps this many steps, and later ones only if they are holds. */
  public static final int MOST_STEPS = 200_000;

  private final Schedule schedule;
  private final Set<Schedule.Hold> unreached;
  private final Director director;
  private final VirtualClock clock;
  private final List<Step> steps = new ArrayList<>();

  /** The arrivals so far, by the first hold of a thread at a point. */
  private final Map<Schedule.Hold, Integer> counts = new HashMap<>();

  /** Oldest first. A thread stays here until it runs again. */
  private final List<HeldThread> held = new ArrayList<>();

  /** The messages with which threads continue, until they are delivered. */
  private final IdentityHashMap<Object, Step> continuing = new IdentityHashMap<>();

  private @Nullable Neighbours neighbours;
  private long beganAt = -1;

  private record Neighbours(
      ActorRef<Object> self,
      ActorRef<CpusMessage> cpus,
      ActorRef<MemoryMessage> memory,
      @Nullable ActorRef<ZswapMessage> zswap) {}

  /** Holds for one run. */
  public Holds(Schedule schedule, Director director, VirtualClock clock) {
    this.schedule = schedule;
    this.unreached = new HashSet<>(schedule.holds());
    this.director = director;
    this.clock = clock;
  }

  /**
   * Wraps an actor, so that its messages can be held back.
   *
   * @param arrivals tells which thread reaches which point with a message; null if none does
   */
  @SuppressWarnings("unchecked") // the interceptor takes every message
  public <T> Behavior<T> around(Behavior<T> actor, Function<Object, @Nullable Arrival> arrivals) {
    Class<T> any = (Class<T>) Object.class;
    return Behaviors.intercept(
        () ->
            new BehaviorInterceptor<T, T>(any) {
              @Override
              public Behavior<T> aroundReceive(
                  TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
                return passes(Letter.to(context.asJava().getSelf(), message), arrivals)
                    ? target.apply(context, message)
                    : Behaviors.same();
              }
            },
        actor);
  }

  /** Starts the actor that lets released threads continue. */
  public void spawn(
      ActorContext<?> context,
      ActorRef<CpusMessage> cpus,
      ActorRef<MemoryMessage> memory,
      @Nullable ActorRef<ZswapMessage> zswap) {
    neighbours = new Neighbours(context.spawn(new Continuation(), "holds"), cpus, memory, zswap);
  }

  /** The measured phase begins. No thread is held before it. */
  public void begin() {
    beganAt = clock.now();
    director.begins(this);
  }

  /** Virtual nanoseconds since the measured phase began. */
  public long now() {
    return clock.now() - beganAt;
  }

  /** The steps so far, oldest first. */
  public List<Step> steps() {
    return Collections.unmodifiableList(steps);
  }

  /** The holds of the schedule that no thread has reached. */
  public List<Schedule.Hold> unreached() {
    return schedule.holds().stream().filter(unreached::contains).toList();
  }

  private boolean passes(Letter letter, Function<Object, @Nullable Arrival> arrivals) {
    if (beganAt < 0) {
      return true;
    }
    Step resumed = continuing.remove(letter.message());
    Arrival arrival = arrivals.apply(letter.message());
    if (resumed != null) { // The hits may have changed meanwhile.
      log(new Step(now(), arrival == null ? resumed.arrival() : arrival, resumed.count(), false));
      return true;
    } else if (arrival == null) {
      return true;
    }
    HeldThread earlier = find(arrival.thread());
    if (earlier != null) { // Reclaim sends the parts of one batch as separate messages.
      earlier.behind.add(letter);
      return false;
    }
    int count =
        counts.merge(new Schedule.Hold(arrival.name(), arrival.point(), 1), 1, Integer::sum);
    boolean scheduled = unreached.remove(new Schedule.Hold(arrival.name(), arrival.point(), count));
    boolean directed = director.holds(arrival);
    Step step = new Step(now(), arrival, count, scheduled || directed);
    log(step);
    if (step.held()) {
      HeldThread thread = new HeldThread(step, letter, !directed);
      held.add(thread);
      thread.letGo();
      neighbours().memory().tell(new MemoryMessage.ThreadHeld(arrival.thread(), true));
      neighbours().cpus().tell(new CpusMessage.Hold(arrival.thread()));
    }
    return !step.held();
  }

  private void log(Step step) {
    if (steps.size() < MOST_STEPS || step.held()) {
      steps.add(step);
    }
    director.stepped(step);
  }

  /**
   * An instant has nothing left to do. The oldest hold of the schedule ends if nothing else will
   * happen within {@link #LONGEST_NANOS} of its start.
   *
   * @param nextAt the virtual time of the next event; {@link Long#MAX_VALUE} if there is none
   */
  public void atRest(long nextAt) {
    if (beganAt < 0) {
      return;
    }
    long next = nextAt == Long.MAX_VALUE ? nextAt : nextAt - beganAt;
    for (HeldThread thread : held) {
      if (thread.scheduled && !thread.released && next - thread.step.nanos() > LONGEST_NANOS) {
        release(thread);
        return;
      }
    }
    director.atRest(next);
  }

  /** Lets a held thread continue as soon as it has a CPU. */
  public void release(int thread) {
    release(Objects.requireNonNull(find(thread)));
  }

  private void release(HeldThread thread) {
    thread.released = true;
    neighbours().cpus().tell(new CpusMessage.Release(thread.number(), neighbours().self()));
  }

  private @Nullable HeldThread find(int thread) {
    for (HeldThread each : held) {
      if (each.number() == thread) {
        return each;
      }
    }
    return null;
  }

  private Neighbours neighbours() {
    return Objects.requireNonNull(neighbours);
  }

  /** Sends the message of a released thread once it has a CPU and has checked its PTE. */
  private final class Continuation extends MachineActor<Object> {
    @Override
    protected void onMessage(Object message) {
      if (message instanceof Dispatched dispatched) {
        HeldThread thread = Objects.requireNonNull(find(dispatched.task()));
        if (!thread.checkPte(neighbours().self())) {
          goOn(thread, true);
        }
      } else if (message instanceof PteChecked checked) {
        goOn(Objects.requireNonNull(find(checked.task())), checked.same());
      } else {
        throw unhandled(message);
      }
    }

    private void goOn(HeldThread thread, boolean pteSame) {
      held.remove(thread);
      neighbours().memory().tell(new MemoryMessage.ThreadHeld(thread.number(), false));
      Letter letter = thread.continuation(pteSame, neighbours().zswap());
      continuing.put(letter.message(), thread.step);
      letter.send();
      thread.behind.forEach(later -> later.rechecked(neighbours().zswap()).send());
    }
  }
}
