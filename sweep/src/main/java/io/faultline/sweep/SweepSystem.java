package io.faultline.sweep;

import akka.Done;
import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.SingletonActor;
import akka.remote.RemoteTransportException;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** A process's part in sweeps, and what the world outside can ask of it. */
public final class SweepSystem implements AutoCloseable {

  /** What nodes of one cluster are called. */
  static final String NAME = "faultline";

  /** The name of the node in a local sweep. */
  static final String LOCAL = "local";

  private static final String CORES = "faultline.sweep.cores";
  private static final String HEARTBEATS = "faultline.sweep.cluster";
  private static final String READ_JOURNAL = "jdbc-read-journal";
  private static final String BIND_TIMEOUT = "akka.remote.artery.bind.bind-timeout";
  private static final long LONGEST_END_SECONDS = 20;
  private static final Duration SHORT = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofSeconds(60);

  private final ActorSystem<Void> system;
  private final ActorRef<SweepMessage> coordinator;
  private final JournalHealth health;

  private SweepSystem(
      ActorSystem<Void> system, ActorRef<SweepMessage> coordinator, JournalHealth health) {
    this.health = health;
    this.system = system;
    this.coordinator = coordinator;
  }

  /**
   * Coordinator and workers in this process alone.
   *
   * @param journal whose tables are there
   * @param cores how many workers, at least 0
   */
  public static SweepSystem local(SweepJournal journal, int cores, PointRunner runner) {
    JournalHealth health = JournalHealth.of(journal);
    return start(
        config(cores).withFallback(journal.config()),
        health,
        context -> {
          spawnSync(context, journal, health);
          ActorRef<SweepMessage> desk =
              context.spawn(SweepDesk.create(READ_JOURNAL, health, runner), "sweeps");
          spawnWorkers(context, cores, runner, desk, LOCAL);
          return desk;
        });
  }

  /**
   * A node of a cluster, which joins it while this goes on.
   *
   * @param runner runs points, if there are to be workers
   * @throws RemoteTransportException if it cannot listen
   */
  public static SweepSystem node(NodeSettings settings, PointRunner runner) {
    try {
      return joining(settings, runner);
    } catch (Exception e) { // Scala declares no checked exceptions
      if (e instanceof TimeoutException) {
        throw new RemoteTransportException(
            "the port was not open after %d s; try again when this host is less busy, or raise %s in --akka-config"
                .formatted(
                    settings.effective().getDuration(BIND_TIMEOUT).toSeconds(), BIND_TIMEOUT),
            null);
      }
      throw e;
    }
  }

  private static SweepSystem joining(NodeSettings settings, PointRunner runner) {
    JournalHealth health =
        settings
            .journal()
            .map(JournalHealth::of)
            .orElseGet(() -> new JournalHealth("the journal", true));
    return start(
        settings.config(),
        settings
            .key()
            .map(key -> ActorSystemSetup.create(key.setup()))
            .orElseGet(ActorSystemSetup::empty),
        health,
        context -> {
          ActorSystem<?> system = context.getSystem();
          TimelyEnd.of(system);
          context.spawn(
              PauseWatch.of(system), "pause-watch", DispatcherSelector.fromConfig(HEARTBEATS));
          settings.journal().ifPresent(journal -> spawnSync(context, journal, health));
          ActorRef<SweepMessage> coordinator =
              ClusterSingleton.get(system)
                  .init(
                      SingletonActor.of(SweepDesk.create(READ_JOURNAL, health, runner), "sweeps"));
          Address self = Cluster.get(system).selfMember().address();
          List<Address> seeds = new ArrayList<>();
          for (NodeAddress node : settings.join()) {
            seeds.add(new Address(self.protocol(), self.system(), node.host(), node.port()));
          }
          if (seeds.isEmpty()) {
            seeds.add(self);
          }
          Cluster.get(system).manager().tell(new JoinSeedNodes(seeds));
          String name = self.getHost().orElse("?") + ":" + self.getPort().orElse(0);
          spawnWorkers(context, settings.cores(), runner, coordinator, name);
          return coordinator;
        });
  }

  /** Whether this is in a cluster that has too few nodes yet to begin. */
  public boolean awaitsOthers() {
    return Cluster.get(system).selfMember().status() == MemberStatus.joining();
  }

  /** Whether this is a node that the others know. */
  public boolean hasJoined() {
    return Cluster.get(system).selfMember().status() == MemberStatus.up();
  }

  /** For actors that work beside the coordinator and the workers. */
  public ActorSystem<?> actors() {
    return system;
  }

  /** Where this node is reached. */
  public String address() {
    Address self = Cluster.get(system).selfMember().address();
    return self.getHost().orElse("?") + ":" + self.getPort().orElse(0);
  }

  /** Whether it has begun to end, for whatever reason. */
  public boolean isEnding() {
    return CoordinatedShutdown.get(system).getShutdownReason().isPresent();
  }

  /** Whether it ended because the cluster is of another program. */
  public boolean isRefused() {
    return CoordinatedShutdown.get(system)
        .getShutdownReason()
        .filter(reason -> reason == CoordinatedShutdown.incompatibleConfigurationDetectedReason())
        .isPresent();
  }

  static Config config(int cores) {
    return ConfigFactory.parseMap(
        Map.of(CORES + ".thread-pool-executor.fixed-pool-size", Math.max(1, cores)));
  }

  /** These settings over those of every process, and over Akka's defaults. */
  static Config completed(Config special) {
    return special
        .withFallback(
            ConfigFactory.parseResources(
                SweepSystem.class.getClassLoader(), "io/faultline/sweep/node.conf"))
        .withFallback(
            ConfigFactory.defaultReference(Thread.currentThread().getContextClassLoader()))
        .resolve();
  }

  /** Starts a system whose guardian does that, and waits until it has told the coordinator. */
  static SweepSystem start(
      Config special,
      JournalHealth health,
      Function<ActorContext<Void>, ActorRef<SweepMessage>> setup) {
    return start(special, ActorSystemSetup.empty(), health, setup);
  }

  private static SweepSystem start(
      Config special,
      ActorSystemSetup transport,
      JournalHealth health,
      Function<ActorContext<Void>, ActorRef<SweepMessage>> setup) {
    // The settings can name the user's own classes, such as a JDBC driver.
    ClassLoader classes = Thread.currentThread().getContextClassLoader();
    Config config = completed(special);
    CompletableFuture<ActorRef<SweepMessage>> ready = new CompletableFuture<>();
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.setup(
                context -> {
                  try {
                    ready.complete(setup.apply(context));
                  } catch (RuntimeException e) {
                    ready.completeExceptionally(e);
                    throw e;
                  }
                  return Behaviors.empty();
                }),
            NAME,
            transport.withSetup(BootstrapSetup.create(config).withClassloader(classes)));
    return new SweepSystem(system, ready.join(), health);
  }

  private static void spawnSync(
      ActorContext<?> context, SweepJournal journal, JournalHealth health) {
    if (!journal.isShared()) {
      context.spawn(
          JournalSync.create(journal, health), "journal-sync", DispatcherSelector.blocking());
    }
  }

  static void spawnWorkers(
      ActorContext<?> context,
      int cores,
      PointRunner runner,
      ActorRef<SweepMessage> coordinator,
      String node) {
    Map<String, ActorRef<WorkerMessage>> workers = new HashMap<>();
    for (int i = 1; i <= cores; i++) {
      String name = node + "/" + i + "@" + context.getSystem().startTime();
      workers.put(
          name,
          context.spawn(
              SweepWorker.create(
                  runner,
                  context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(CORES)),
                  coordinator,
                  name),
              "worker-" + i));
    }
    if (cores > 0) {
      context.spawn(RollCall.create(node, workers, coordinator), "roll-call");
    }
  }

  /** Whether a sweep is small enough to be submitted: its text names every value of every axis. */
  public boolean canSubmit(SweepPlan plan) {
    return Frame.of(system).fits(plan, Frame.mostBytes(plan.text(), plan.name()));
  }

  /** Asks for the plan of a sweep; see {@link SweepState#find}. */
  public CompletionStage<StoredPlan> find(String idOrName) {
    return ask(replyTo -> new SweepMessage.FindPlan(idOrName, replyTo), LONG);
  }

  /** Submits a sweep. */
  public CompletionStage<SubmitReply> submit(SweepPlan plan, boolean fresh, boolean alone) {
    return ask(replyTo -> new SweepMessage.Submit(plan, fresh, alone, replyTo), LONG);
  }

  /** Continues a sweep under another plan; see {@link SweepMessage.Grow}. */
  public CompletionStage<SubmitReply> grow(
      SweepPlan from, SweepPlan plan, Renumbering numbers, int failed, boolean repeatOld) {
    return ask(
        replyTo -> new SweepMessage.Grow(from.id(), plan, numbers, failed, repeatOld, replyTo),
        LONG);
  }

  /** Has the runs of a sweep repeated that another build than {@code kept} made. */
  public CompletionStage<SubmitReply> repeatOld(SweepPlan plan, Build kept) {
    return ask(replyTo -> new SweepMessage.RepeatOld(plan.id(), kept, replyTo), LONG);
  }

  /** Why the coordinator in this process has given up its journal; empty if it has not. */
  public String journalFailure() {
    return health.failure();
  }

  /** Asks how far it is. */
  public CompletionStage<SweepStatus> status() {
    return status(SHORT);
  }

  CompletionStage<SweepStatus> status(Duration patience) {
    return ask(SweepMessage.GetStatus::new, patience);
  }

  /**
   * Asks for rows.
   *
   * @param from where the page begins: 0 or {@link RowsPage#next}
   */
  public CompletionStage<RowsPage> rows(String sweep, long from) {
    return ask(
            (ActorRef<RowsPage> replyTo) -> new SweepMessage.FetchRows(sweep, from, replyTo), LONG)
        .thenApply(RowsPage::named);
  }

  /** Akka's own timeout never fires if the system ends first, so there is a second one. */
  private <T> CompletionStage<T> ask(
      Function<ActorRef<T>, SweepMessage> question, Duration patience) {
    CompletionStage<T> answer =
        AskPattern.ask(coordinator, question::apply, patience, system.scheduler());
    return answer
        .toCompletableFuture()
        .orTimeout(patience.plus(SHORT).toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Done when the system has ended, for whatever reason. */
  public CompletionStage<Done> ended() {
    return system.getWhenTerminated();
  }

  /** Leaves the cluster in good order, so that the others need not wait to find out, and ends. */
  public void leave() {
    CoordinatedShutdown.get(system)
        .runAll(CoordinatedShutdown.jvmExitReason())
        .toCompletableFuture()
        .join();
  }

  /**
   * Ends it; what is in the journal stays there. A connection that TLS has refused may keep Akka
   * from ever saying that it has ended, so this waits a while and no longer.
   */
  @Override
  public void close() {
    system.terminate();
    system
        .getWhenTerminated()
        .toCompletableFuture()
        .completeOnTimeout(Done.getInstance(), LONGEST_END_SECONDS, TimeUnit.SECONDS)
        .join();
  }
}
