package io.faultline.sweep;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.faultline.sweep.SweepMessage.Report;
import io.faultline.sweep.SweepMessage.StillRunning;
import io.faultline.sweep.WorkerMessage.AskAgain;
import io.faultline.sweep.WorkerMessage.Ran;
import io.faultline.sweep.WorkerMessage.Reconsider;
import io.faultline.sweep.WorkerMessage.Standing;
import io.faultline.sweep.WorkerMessage.Unfit;
import io.faultline.sweep.WorkerMessage.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one point at a time: is given some, runs them, and reports until the coordinator says that
 * the results are in its journal, and gives it more. There is one worker a core.
 *
 * <p>Whoever the coordinator is meanwhile, results that are not answered are reported again, at
 * ever longer intervals. Otherwise a worker is silent unless the {@link RollCall} of its node shows
 * that the coordinator is mistaken about it.
 */
public final class SweepWorker extends AbstractBehavior<WorkerMessage> {

  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration MOST_PATIENCE = Duration.ofSeconds(16);
  private static final Logger LOG = LoggerFactory.getLogger(SweepWorker.class);

  /** What part of a frame is full of results before they are reported without the others. */
  private static final int PART_OF_A_FRAME = 4;

  private final PointRunner runner;
  private final Executor cores;
  private final ActorRef<SweepMessage> coordinator;
  private final String name;
  private final Frame frame;
  private final TimerScheduler<WorkerMessage> timers;

  private Duration patience = PATIENCE;
  private Report report;
  private @Nullable SweepPlan plan;
  private @Nullable Batch running;

  /** From before the last check of fitness, so that no change during that check is missed. */
  private CompletionStage<?> news = new CompletableFuture<>();

  /** The number of the last report that withdrew a refusal. A roll call cannot show its loss. */
  private int withdrawal;

  private SweepWorker(
      ActorContext<WorkerMessage> context,
      TimerScheduler<WorkerMessage> timers,
      PointRunner runner,
      Executor cores,
      ActorRef<SweepMessage> coordinator,
      String name) {
    super(context);
    this.timers = timers;
    this.runner = runner;
    this.cores = cores;
    this.coordinator = coordinator;
    this.name = name;
    this.frame = Frame.of(context.getSystem());
    this.report = new Report(name, 1, "", List.of(), "", context.getSelf());
    coordinator.tell(report);
  }

  /**
   * A worker.
   *
   * @param runner runs points
   * @param cores where it runs them: a thread of its own for each worker
   * @param coordinator who decides, also if it moves
   * @param name that tells this worker from every other there is or was
   */
  public static Behavior<WorkerMessage> create(
      PointRunner runner, Executor cores, ActorRef<SweepMessage> coordinator, String name) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context -> new SweepWorker(context, timers, runner, cores, coordinator, name)));
  }

  @Override
  public Receive<WorkerMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Work.class, this::onWork)
        .onMessage(Ran.class, this::onRan)
        .onMessage(Unfit.class, this::onUnfit)
        .onMessage(Reconsider.class, this::onReconsider)
        .onMessage(Standing.class, this::onStanding)
        .onMessage(AskAgain.class, tick -> onAskAgain())
        .build();
  }

  private Behavior<WorkerMessage> onWork(Work work) {
    if (running != null || work.number() != report.number()) {
      return this; // it was answered twice
    }
    timers.cancelAll();
    if (!work.plan().text().isEmpty()) {
      plan = work.plan();
    }
    SweepPlan known = plan;
    String sweep = known == null ? "" : known.id();
    report = new Report(name, report.number(), sweep, List.of(), "", getContext().getSelf());
    if (known == null || !sweep.equals(work.plan().id()) || work.points().isEmpty()) {
      return this;
    }
    Batch batch = new Batch(work.points());
    running = batch;
    news = runner.news();
    timers.startSingleTimer(new AskAgain(), PATIENCE);
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(() -> runIfFit(known, work, batch), cores),
            (ended, failure) -> ended == null ? new Unfit(String.valueOf(failure)) : ended);
    return this;
  }

  private WorkerMessage runIfFit(SweepPlan known, Work work, Batch batch) {
    if (!runner.maker().equals(work.maker())) {
      return new Unfit(
          "it has another build of Faultline than the coordinator; restart it with that build");
    }
    Optional<String> reason = runner.unfitFor(known);
    try {
      return reason.isPresent()
          ? new Unfit(reason.get())
          : new Ran(run(known, work.attempt(), batch));
    } catch (InputChanged e) {
      return new Unfit(e.reason());
    }
  }

  private Behavior<WorkerMessage> onUnfit(Unfit unfit) {
    // A local sweep ends with the reason, and a runner says itself what it waits for.
    if (!nodeOf(name).equals(SweepSystem.LOCAL) && !unfit.reason().startsWith(PointRunner.UNTIL)) {
      LOG.warn("this node cannot run the sweep: {}", unfit.reason());
    }
    running = null;
    report =
        new Report(
            name,
            report.number() + 1,
            report.sweep(),
            List.of(),
            unfit.reason(),
            getContext().getSelf());
    coordinator.tell(report);
    Reconsider later = new Reconsider(report.number());
    getContext().pipeToSelf(news, (changed, failure) -> later);
    return this;
  }

  private Behavior<WorkerMessage> onReconsider(Reconsider reconsider) {
    if (reconsider.number() == report.number() && !report.unfit().isEmpty()) {
      withdrawal = report.number() + 1;
      report = new Report(name, withdrawal, report.sweep(), List.of(), "", getContext().getSelf());
      coordinator.tell(report);
    }
    return this;
  }

  /** The address of the node in a worker's name. */
  static String nodeOf(String worker) {
    int slash = worker.lastIndexOf('/');
    return slash < 0 ? worker : worker.substring(0, slash);
  }

  /** When a worker's node was started, which tells it from an earlier one at that address. */
  static String startOf(String worker) {
    return worker.substring(worker.lastIndexOf('@') + 1);
  }

  /** Runs points on a core, until there is none left or what came of them fills a message. */
  private List<PointResult> run(SweepPlan known, int attempt, Batch batch) {
    List<PointResult> results = new ArrayList<>();
    long bytes = 0;
    while (bytes <= frame.most() / PART_OF_A_FRAME) {
      OptionalInt point = batch.next();
      if (point.isEmpty()) {
        break;
      }
      LOG.info("started run {}", point.getAsInt());
      PointResult result = PointResult.of(runner, known, point.getAsInt(), name, attempt);
      results.add(result);
      bytes += mostBytes(result);
    }
    return results;
  }

  private Behavior<WorkerMessage> onRan(Ran ran) {
    running = null;
    report = reportOf(ran.results());
    coordinator.tell(report);
    patience = PATIENCE;
    timers.startSingleTimer(new AskAgain(), patience);
    return this;
  }

  private Report reportOf(List<PointResult> results) {
    Report all =
        new Report(name, report.number() + 1, report.sweep(), results, "", getContext().getSelf());
    if (frame.fits(all, results.stream().mapToLong(SweepWorker::mostBytes).sum())) {
      return all;
    }
    PointResult last = results.get(results.size() - 1);
    return results.size() > 1
        ? reportOf(results.subList(0, results.size() - 1)) // the last is run once more, alone
        : reportOf(
            List.of(new PointResult(frame.tooLarge(last.row()), last.run(), last.mayRetry())));
  }

  private static long mostBytes(PointResult result) {
    return Frame.mostBytes(result.row(), result.run()) + Frame.mostBytes(result.row().metrics());
  }

  private Behavior<WorkerMessage> onAskAgain() {
    Batch batch = running;
    if (batch != null) {
      List<Integer> rest = batch.takeRest();
      if (!rest.isEmpty()) {
        coordinator.tell(new StillRunning(name, rest, getContext().getSelf()));
      }
    } else if (!report.results().isEmpty()) {
      coordinator.tell(report);
      patience = patience.compareTo(MOST_PATIENCE) < 0 ? patience.multipliedBy(2) : MOST_PATIENCE;
      timers.startSingleTimer(new AskAgain(), patience);
    }
    return this;
  }

  /** Results have their own timer, unless the coordinator may be new and has never had them. */
  private Behavior<WorkerMessage> onStanding(Standing standing) {
    if (running != null) {
      if (!standing.known()) {
        coordinator.tell(new StillRunning(name, List.of(), getContext().getSelf()));
      }
    } else if (report.number() == withdrawal) {
      coordinator.tell(report);
    } else if (!standing.waiting() && (report.results().isEmpty() || !standing.known())) {
      coordinator.tell(report);
    }
    return this;
  }
}
