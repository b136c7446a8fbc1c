package io.faultline.actors.virtualtime;

import akka.actor.ActorCell;
import akka.dispatch.Mailbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One carrier: the thread that drives. Nothing on the path of a message is shared with another
 * thread.
 */
final class SingleCarrier extends Carriers {

  private static final int TURNS_BETWEEN_VISITS = 1024;
  private static final int TURNS_A_CALL = 16;

  private final RunQueue queue;
  private final boolean stepByStep;
  private final Inbox inbox = new Inbox();
  private final ArrayDeque<Runnable> foreign = new ArrayDeque<>();

  /** Read by foreign threads without order: none of them ever reads itself here. */
  private @Nullable Thread carrier;

  private boolean ended;
  private long turns;
  private long horizon;
  private long observedAt = Long.MAX_VALUE;
  private @Nullable TellTimer spare;
  private @Nullable Runnable running;

  /** A carrier; with {@code stepByStep} it never says that the machine is quiet. */
  SingleCarrier(RunQueue queue, long tasksPerInstant, boolean stepByStep) {
    super(tasksPerInstant);
    this.queue = queue;
    this.stepByStep = stepByStep;
  }

  @Override
  void reseed(long seed) {
    queue.reseed(seed);
  }

  @Override
  boolean onCarrier() {
    return Thread.currentThread() == carrier;
  }

  @Override
  void execute(Runnable task) {
    if (Thread.currentThread() == carrier) {
      queue.add(task);
    } else {
      inbox.submit(task);
    }
  }

  /** {@link #execute} for who knows to be on the carrier. */
  void queue(Runnable task) {
    queue.add(task);
  }

  @Override
  void schedule(long delayNanos, Timer timer) {
    timers.add(Math.addExact(now(), delayNanos), timer);
  }

  @Override
  TellTimer freeTimer() {
    TellTimer free = spare;
    spare = null;
    return free == null ? new TellTimer() : free;
  }

  /** Most messages that were due lead to one that is due later. */
  @Override
  void fired(Timer timer) {
    if (timer instanceof TellTimer done) {
      spare = done;
    }
  }

  /** The spare timer would keep the whole machine from the garbage collector. */
  @Override
  void reopen() {
    super.reopen();
    observedAt = Long.MAX_VALUE;
    spare = null;
  }

  @Override
  long quietNanos() {
    boolean quiet = !stepByStep && queue.isEmpty() && isLastMessageOfRunningActor();
    return quiet ? Math.min(timers.nextAt(), Math.min(horizon, observedAt)) - now() : 0;
  }

  @Override
  void observeAt(long instant) {
    observedAt = instant;
  }

  private boolean isLastMessageOfRunningActor() {
    if (running instanceof CarrierQueue own) {
      return !own.hasMessages();
    }
    return running instanceof Mailbox mailbox
        && mailbox.messageQueue() instanceof SharedQueue own
        && !own.hasMessages();
  }

  @Override
  @Nullable ActorCell runningActor() {
    return running instanceof Mailbox mailbox ? mailbox.actor() : null;
  }

  @Override
  void unschedule(Timer timer) {
    if (onCarrier()) {
      timers.remove(timer);
    } else {
      inbox.submit(() -> timers.remove(timer));
    }
  }

  @Override
  Hold hold() {
    return inbox.hold(onCarrier());
  }

  @Override
  Rest drive(Runnable first, long until) {
    inbox.open();
    carrier = Thread.currentThread();
    horizon = until;
    ended = false;
    turns = 0;
    Rest rest = null;
    try {
      throwIfFailed();
      first.run();
      while (rest == null) {
        rest = someTurns();
        if (Thread.interrupted()) {
          throw new InterruptedException("interrupted while messages are received");
        }
      }
    } catch (InterruptedException interrupted) {
      carrier.interrupt();
      keep(uncaught(running, interrupted));
    } catch (Throwable thrown) { // an Error as well: it must end the run, not the loop alone
      keep(uncaught(running, thrown));
    } finally {
      running = null;
      carrier = null;
      inbox.close();
    }
    throwIfFailed();
    return rest == null ? Rest.ENDED : rest;
  }

  /** So few that it is called often, and is compiled early. */
  private @Nullable Rest someTurns() throws InterruptedException {
    Rest rest = null;
    for (int i = 0; i < TURNS_A_CALL && rest == null; i++) {
      rest = ended ? Rest.ENDED : turn();
    }
    return rest;
  }

  /** Lets one mailbox take its turn, or moves the clock, or says why neither is possible. */
  private @Nullable Rest turn() throws InterruptedException {
    Runnable task = queue.poll();
    if (task == null) {
      return settle();
    }
    running = task;
    if (++turns > tasksPerInstant && !closing()) {
      queue.add(task);
      fail(instantTooLong(task, waiting()));
      return null;
    }
    if ((turns & (TURNS_BETWEEN_VISITS - 1)) == 0 && inbox.attention()) {
      runForeign();
    }
    task.run();
    return null;
  }

  private @Nullable Rest settle() throws InterruptedException {
    running = null;
    if ((inbox.attention() || !foreign.isEmpty()) && (runForeign() || inbox.parkWhileHeld())) {
      return null;
    }
    reportQuiescence();
    if (ended) {
      return Rest.ENDED;
    }
    if (!queue.isEmpty()) { // the listener has released a thread
      return null;
    }
    if (outOfTimers()) {
      return Rest.IDLE;
    }
    long instant = timers.nextAt();
    if (instant > horizon) {
      return Rest.HORIZON;
    }
    turns = 0;
    moveTo(instant);
    return null;
  }

  /**
   * Runs what came from outside directly: in the queue it would cost a draw, and its number is
   * chance.
   */
  private boolean runForeign() {
    foreign.addAll(inbox.take());
    boolean any = !foreign.isEmpty();
    while (!ended && !foreign.isEmpty()) {
      running = foreign.remove();
      running.run();
    }
    return any;
  }

  private List<Runnable> waiting() {
    List<Runnable> tasks = new ArrayList<>();
    for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
      tasks.add(task);
    }
    tasks.forEach(queue::add);
    return tasks;
  }

  @Override
  void stop() {
    ended = true;
  }

  @Override
  void fail(MachineFailure cause) {
    if (onCarrier()) {
      keep(cause);
      ended |= !closing();
    } else {
      inbox.submit(() -> fail(cause));
    }
  }

  @Override
  void failUnlessEnded(MachineFailure cause) {
    if (!onCarrier()) {
      inbox.submit(() -> failUnlessEnded(cause));
    } else if (!ended) {
      fail(cause);
    }
  }
}
