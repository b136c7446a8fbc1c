package io.faultline.actors.machine;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.faultline.actors.hold.Holds;
import io.faultline.actors.readahead.FaultContexts;
import io.faultline.actors.readahead.Heuristics;
import io.faultline.actors.readahead.ReadaheadScope;
import io.faultline.actors.readahead.ReadaheadStatistics;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.actors.readahead.UserStatistics;
import io.faultline.actors.virtualtime.UserActor;
import io.faultline.actors.virtualtime.VirtualRuntime;
import io.faultline.config.ChangingFields;
import io.faultline.config.ConfigError;
import io.faultline.config.DeviceSpec;
import io.faultline.config.ErrorRates;
import io.faultline.config.Experiment;
import io.faultline.config.Interleaving;
import io.faultline.config.RunClasses;
import io.faultline.device.DeviceQueue;
import io.faultline.device.DriveActor;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.ReadaheadMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The drives and readahead statistics of a machine that are users' actors. They start with the
 * measured phase.
 */
public final class UserActors {

  private static final long BUSY = -1;

  private final Experiment experiment;
  private final RunClasses classes;
  private final Map<String, DriveActor> givenDrives = new TreeMap<>();
  private @Nullable StatisticsActor givenStatistics;
  private final List<UserActor<?, ?>> spawned = new ArrayList<>();
  private final List<Runnable> starts = new ArrayList<>();

  /** While only these actors have timers and they have no request: the last timer to wait for. */
  private long idleUntil = BUSY;

  UserActors(Experiment experiment, RunClasses classes) {
    this.classes = classes;
    this.experiment = experiment;
  }

  /** Supplies the actor of a drive whose key {@code actor} names the interface itself. */
  public void giveDrive(String device, DriveActor actor) {
    givenDrives.put(device, actor);
  }

  /** Supplies the statistics if {@code readahead.algorithm} names the interface itself. */
  public void giveStatistics(StatisticsActor actor) {
    givenStatistics = actor;
  }

  /** Names something of the user's that all runs of the experiment share, and that can change. */
  public Optional<String> sharedField() {
    List<Object> given = new ArrayList<>(givenDrives.values());
    if (givenStatistics != null) {
      given.add(givenStatistics);
    }
    for (Object actor : given) {
      Optional<String> field = ChangingFields.of(actor);
      if (field.isPresent()) {
        return Optional.of(
            actor.getClass().isSynthetic()
                ? "an object that your actor has captured"
                : "the field " + actor.getClass().getSimpleName() + "." + field.get());
      }
    }
    return given.stream()
        .flatMap(actor -> ChangingFields.staticOf(actor.getClass()).stream())
        .map(field -> "the static field " + field)
        .findFirst();
  }

  /** Instantiates each class once, and throws a {@link ConfigError} if one cannot be used. */
  void check() {
    boolean any = Heuristics.isActor(experiment);
    if (any) {
      statistics();
    }
    for (DeviceSpec device : experiment.devices()) {
      any |= device.actor().map(className -> drive(device.name(), className)).isPresent();
    }
    if (any && experiment.interleaving() instanceof Interleaving.Parallel) {
      throw new ConfigError(
          "an actor of your own needs interleaving = fifo or shuffled, not "
              + experiment.interleaving());
    }
  }

  private DriveActor drive(String device, String className) {
    DriveActor given = givenDrives.get(device);
    return given != null && className.equals(DriveActor.class.getName())
        ? given
        : classes.create("devices." + device + ".actor", "drive", className, DriveActor.class);
  }

  private StatisticsActor statistics() {
    String className = experiment.readahead().algorithm();
    return givenStatistics != null && className.equals(StatisticsActor.class.getName())
        ? givenStatistics
        : classes.create("readahead.algorithm", "actor", className, StatisticsActor.class);
  }

  private static String title(String className, Class<?> type, String role) {
    return "the actor " + (className.equals(type.getName()) ? "" : className + " ") + "of " + role;
  }

  /** Puts the user's actor behind a block device, if it has one. */
  void spawnDrive(
      VirtualRuntime runtime,
      ActorContext<?> context,
      SwapDevices.DevicePlace place,
      ActorRef<BlockDeviceMessage> device) {
    String className = place.spec().actor().orElse(null);
    if (className == null) {
      return;
    }
    String name = place.spec().name();
    UserActor<DriveActor.Request, DriveActor.Done> user =
        new UserActor<>(
            runtime,
            context,
            device.path().name(),
            title(className, DriveActor.class, "the drive " + name),
            drive(name, className)::create,
            done -> Math.abs(done.id()));
    DeviceQueue.Server server =
        (tag, write, firstPage, pages) ->
            user.request(
                (id, replyTo) ->
                    new DriveActor.Request(id, write, firstPage, pages, user.now(), replyTo),
                done -> {
                  if (done.id() < 0) {
                    Optional<String> reason = ErrorRates.whyNotModeled(experiment, name, write);
                    if (reason.isPresent()) {
                      user.refuse(-done.id(), "with an error, but " + reason.get());
                      return;
                    }
                    place.queue().fail(tag);
                  }
                  if (place.queue().ended(tag, runtime.now())) {
                    device.tell(new BlockDeviceMessage.Served(tag));
                  }
                });
    spawned.add(user);
    starts.add(() -> place.queue().serveBy(server));
  }

  /** The behavior of a scope's statistics, which consults the user's actor if there is one. */
  Behavior<ReadaheadMessage> around(
      VirtualRuntime runtime,
      ActorContext<?> context,
      String name,
      ReadaheadStatistics builtIn,
      ReadaheadScope scope,
      FaultContexts contexts) {
    if (!Heuristics.isActor(experiment)) {
      return builtIn;
    }
    StatisticsActor actor = statistics();
    UserActor<StatisticsActor.Message, StatisticsActor.Window> user =
        new UserActor<>(
            runtime,
            context,
            name,
            title(
                experiment.readahead().algorithm(),
                StatisticsActor.class,
                "the " + name + " statistics"),
            clock -> actor.create(clock, UserStatistics.takeOver(scope)),
            StatisticsActor.Window::id);
    spawned.add(user);
    return new UserStatistics(builtIn, scope, user, contexts);
  }

  void start() {
    starts.forEach(Runnable::run);
    spawned.forEach(UserActor::start);
  }

  /** The number of requests that wait for a reply. */
  public int pending() {
    return spawned.stream().mapToInt(UserActor::pending).sum();
  }

  /**
   * The time of the next event that a held thread waits for; {@link Long#MAX_VALUE} if there is
   * none. An actor without a request cannot wake a thread. The timers that it has set may still
   * change its state, so they count, but those that they set in turn do not.
   */
  long nextEventAt(VirtualRuntime runtime) {
    long next = runtime.nextEventAt();
    if (spawned.isEmpty()) {
      return next;
    }
    long[] timers = pending() > 0 ? new long[0] : runtime.loneTimersOfUsers();
    if (timers.length == 0) {
      idleUntil = BUSY;
      return next;
    } else if (idleUntil == BUSY) {
      long latest = runtime.now() + Holds.LONGEST_NANOS;
      idleUntil = Arrays.stream(timers).filter(due -> due <= latest).max().orElse(runtime.now());
    }
    return next > idleUntil ? Long.MAX_VALUE : next;
  }

  /** Adds the check for overdue requests to what is done at the end of each instant. */
  LongConsumer checkedBefore(LongConsumer atRest) {
    if (spawned.isEmpty()) {
      return atRest;
    }
    LongConsumer check = now -> spawned.forEach(UserActor::checkOverdue);
    return check.andThen(atRest);
  }

  /** Throws if an unanswered request explains a deadlock. */
  void checkAllAnswered() {
    spawned.forEach(UserActor::checkAllAnswered);
  }
}
