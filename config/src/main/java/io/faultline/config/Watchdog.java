package io.faultline.config;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds a call of a user's class that does not return. The work runs on a thread of its own, and
 * the caller samples that thread's stack whenever the work has made no progress. Java cannot end a
 * thread, so a stuck one is left behind. Within {@link #keepingThread}, the roles are reversed, and
 * a stuck call is interrupted.
 *
 * <p>It counts samples and CPU time, and reads no clock. A process that is stopped or gets little
 * CPU time therefore does not reach a limit sooner.
 */
public final class Watchdog {

  /**
   * How long one call may take.
   *
   * @param period the real time between two samples, at least 1 ms
   * @param blocked for a call that is parked, sleeps or waits for a monitor
   * @param input for a call that waits in the operating system, such as for a slow subprocess
   * @param cpu the CPU time of a call
   */
  public record Limits(Duration period, Duration blocked, Duration input, Duration cpu) {
    public static final Limits DEFAULT =
        new Limits(
            Duration.ofMillis(100),
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Duration.ofSeconds(20));
  }

  /** A call has reached a limit. The stack trace is that of the stuck thread. */
  public static final class Stall extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final boolean calledByAkka;
    private final transient UserFrames frames;
    private final transient Thread thread;
    private final boolean spins;

    private Stall(UserFrames frames, String problem, Thread thread, boolean spins) {
      super(frames.method() + " " + problem + " at " + frames.line());
      this.problem = problem + " at " + frames.line();
      this.calledByAkka = frames.isCalledByAkka();
      this.frames = frames;
      this.thread = thread;
      this.spins = spins;
      setStackTrace(frames.all());
    }

    /** Whether the method is an actor's handler, and not that of a policy. */
    public boolean isCalledByAkka() {
      return calledByAkka;
    }

    /** The message without the method, beginning with a verb. */
    public String problem() {
      return problem;
    }

    /** Whether the call has still not returned. */
    boolean lasts() {
      return UserFrames.of(thread.getStackTrace())
          .filter(now -> now.method().equals(frames.method()))
          .isPresent();
    }

    /** Gives a loop, which has been interrupted, the time to notice that. */
    void awaitInterrupt() {
      try {
        if (spins) {
          thread.join(MILLIS_FOR_AN_INTERRUPT);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    boolean isIn(Class<?> type) {
      return frames.hasCodeOf(type);
    }

    /** What the thread does while the call lasts, in words. */
    String thread() {
      return "its thread still " + (spins ? "spins" : "waits");
    }
  }

  /**
   * Methods that have reached the limit of CPU time. If such a call has ended since, its class runs
   * again, but the method gets only a part of that time.
   */
  private static final Set<String> LOOPED = new ConcurrentSkipListSet<>();

  private static final int SHARE_AFTER_A_LOOP = 20;
  private static final long MILLIS_FOR_AN_INTERRUPT = 1000;
  private static final int INTERRUPTS_BEFORE_A_REPORT = 20;

  /** The number of calls of users' classes, on a thread that is being watched. */
  private static final ThreadLocal<@Nullable AtomicLong> CALLS = new ThreadLocal<>();

  private static final ThreadLocal<Boolean> KEEPS_THREAD = ThreadLocal.withInitial(() -> false);

  private final Limits limits;
  private final LongSupplier progress;
  private final Supplier<List<Thread>> helpers;

  /**
   * Creates a watchdog. The suppliers are called while the work runs.
   *
   * @param progress a number that changes as the work advances
   * @param helpers other threads that do the work
   */
  public Watchdog(Limits limits, LongSupplier progress, Supplier<List<Thread>> helpers) {
    this.limits = limits;
    this.progress = progress;
    this.helpers = helpers;
    ExitGuard.install();
  }

  /**
   * Watches the creation of users' objects, unless the calling thread is being watched already.
   *
   * @throws ConfigError if a call does not return
   */
  public static <T> T creating(Supplier<T> work) {
    return creating(work, stall -> {});
  }

  static <T> T creating(Supplier<T> work, Consumer<Stall> onStall) {
    if (CALLS.get() != null) {
      return work.get();
    }
    try {
      return new Watchdog(Limits.DEFAULT, () -> 0, List::of).run(work);
    } catch (Stall stall) {
      onStall.accept(stall);
      throw new ConfigError(String.valueOf(stall.getMessage()), stall);
    }
  }

  static void forgetLoops() {
    LOOPED.clear();
  }

  /** Notes that a new call begins. It is needed where one message can cause very many calls. */
  public static void nextCall() {
    AtomicLong calls = CALLS.get();
    if (calls != null) {
      calls.setOpaque(calls.getPlain() + 1);
    }
  }

  /**
   * Lets users' classes see the calling thread and its thread-local variables during the action.
   */
  public static <T> T keepingThread(Supplier<T> action) {
    boolean before = KEEPS_THREAD.get();
    KEEPS_THREAD.set(true);
    try {
      return action.get();
    } finally {
      KEEPS_THREAD.set(before);
    }
  }

  /**
   * Does the work, and returns or throws what it does.
   *
   * @throws Stall if a call of a user's class does not return
   */
  public <T> T run(Supplier<T> work) {
    return KEEPS_THREAD.get() ? runHere(work) : runApart(work);
  }

  /**
   * Like {@link #run}, but always on a thread of its own. An interrupt is passed on to the work,
   * and is kept for the caller.
   */
  public <T> T runApart(Supplier<T> work) {
    AtomicBoolean interrupted = new AtomicBoolean(Thread.interrupted());
    Worker<T> worker = new Worker<>(work, interrupted.get());
    worker.start();
    try {
      watch(
          worker,
          worker.calls,
          () -> {
            try {
              worker.join(limits.period().toMillis());
            } catch (InterruptedException e) {
              interrupted.set(true);
              worker.interrupt();
            }
            return !worker.isAlive();
          });
      return worker.outcome();
    } finally {
      if (interrupted.get()) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private <T> T runHere(Supplier<T> work) {
    Thread caller = Thread.currentThread();
    AtomicLong calls = new AtomicLong();
    CountDownLatch ended = new CountDownLatch(1);
    CompletableFuture<Optional<Stall>> found =
        CompletableFuture.supplyAsync(
            () -> interruptIfStuck(caller, calls, () -> endsInAPeriod(ended)),
            task -> new Thread(task, caller.getName() + "-watchdog").start());
    Runnable stopWatching =
        () -> {
          CALLS.remove();
          ended.countDown();
          Optional<Stall> stall = found.join();
          if (stall.isPresent()) {
            Thread.interrupted(); // The interrupt was the watchdog's.
            throw stall.get();
          }
        };
    CALLS.set(calls);
    try {
      return work.get();
    } finally {
      stopWatching.run();
    }
  }

  private boolean endsInAPeriod(CountDownLatch ended) {
    try {
      return ended.await(limits.period().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return true;
    }
  }

  /**
   * A call that ignores the interrupts cannot be ended, so it is reported as an uncaught failure.
   */
  private Optional<Stall> interruptIfStuck(
      Thread thread, AtomicLong calls, BooleanSupplier endsInAPeriod) {
    try {
      watch(thread, calls, endsInAPeriod);
      return Optional.empty();
    } catch (Stall stall) {
      long periods = 0;
      do {
        thread.interrupt();
        if (++periods == INTERRUPTS_BEFORE_A_REPORT) {
          thread.getUncaughtExceptionHandler().uncaughtException(thread, stall);
        }
      } while (!endsInAPeriod.getAsBoolean());
      return Optional.of(stall);
    }
  }

  /** Samples the thread until its work ends, or throws a {@link Stall}. */
  private void watch(Thread thread, AtomicLong calls, BooleanSupplier endsInAPeriod) {
    List<Suspect> suspects = new ArrayList<>();
    long before = -1;
    while (!endsInAPeriod.getAsBoolean()) {
      long now = progress.getAsLong() + calls.getOpaque();
      if (now != before) {
        before = now;
        suspects.clear();
      } else if (suspects.isEmpty()) {
        suspects.add(new Suspect(thread));
        helpers.get().forEach(helper -> suspects.add(new Suspect(helper)));
      }
      suspects.forEach(Suspect::sample);
    }
  }

  /** A debugger can hold the thread that a user's class waits for. */
  private static boolean hasDebugger() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(each -> each.startsWith("-agentlib:jdwp") || each.startsWith("-Xrunjdwp"));
  }

  /** What a thread has done in a user's code since the last progress. */
  private final class Suspect {
    private final Thread thread;
    private long blockedNanos;
    private long inputNanos;
    private long cpuNanos;
    private long cpuBefore = -1;

    Suspect(Thread thread) {
      this.thread = thread;
    }

    void sample() {
      Optional<UserFrames> found = UserFrames.of(thread.getStackTrace());
      if (found.isEmpty()) {
        cpuBefore = -1;
        return;
      }
      UserFrames frames = found.get();
      long cpu = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
      if (frames.answersForWait()) {
        if (thread.getState() != Thread.State.RUNNABLE) {
          blockedNanos += limits.period().toNanos();
        } else if (frames.isInNativeMethod() && cpu == cpuBefore) {
          inputNanos += limits.period().toNanos();
        }
      }
      cpuNanos += cpuBefore < 0 ? 0 : cpu - cpuBefore;
      cpuBefore = cpu;
      Duration cpuLimit =
          limits.cpu().dividedBy(LOOPED.contains(frames.method()) ? SHARE_AFTER_A_LOOP : 1);
      if (blockedNanos >= limits.blocked().toNanos()) {
        report(frames, "was blocked for " + seconds(limits.blocked()) + " of real time");
      } else if (inputNanos >= limits.input().toNanos()) {
        report(frames, "waited for input for " + seconds(limits.input()) + " of real time");
      } else if (cpuNanos >= cpuLimit.toNanos()) {
        stopLoop(frames, "was still running after " + seconds(cpuLimit) + " of CPU time");
      }
    }

    /** A wait is not interrupted, because its exception would be logged as a second failure. */
    private void stopLoop(UserFrames frames, String problem) {
      if (!hasDebugger()) {
        LOOPED.add(frames.method());
        thread.interrupt();
        throw new Stall(frames, problem, thread, true);
      }
    }

    private void report(UserFrames frames, String problem) {
      if (!hasDebugger()) {
        throw new Stall(frames, problem, thread, false);
      }
    }
  }

  private static String seconds(Duration time) {
    return time.toMillisPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
  }

  /** The fields are published by the end of the thread. */
  private static final class Worker<T> extends Thread {
    private final AtomicLong calls = new AtomicLong();
    private final Supplier<T> work;
    private final boolean startsInterrupted;
    private @Nullable T result;
    private @Nullable Throwable thrown;

    Worker(Supplier<T> work, boolean startsInterrupted) {
      super(currentThread().getName() + "-watched");
      this.work = work;
      this.startsInterrupted = startsInterrupted;
      setDaemon(true);
    }

    @Override
    public void run() {
      CALLS.set(calls);
      if (startsInterrupted) {
        interrupt();
      }
      try {
        result = work.get();
      } catch (RuntimeException | Error e) {
        thrown = e;
      }
    }

    T outcome() {
      if (thrown instanceof RuntimeException exception) {
        throw exception;
      }
      if (thrown instanceof Error error) {
        throw error;
      }
      return Objects.requireNonNull(result);
    }
  }
}
