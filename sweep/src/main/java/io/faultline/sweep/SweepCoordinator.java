package io.faultline.sweep;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import io.faultline.sweep.Dispatch.Given;
import io.faultline.sweep.SweepEvent.OldRunsDiscarded;
import io.faultline.sweep.SweepEvent.RunsBegun;
import io.faultline.sweep.SweepEvent.SweepGrown;
import io.faultline.sweep.SweepEvent.SweepSubmitted;
import io.faultline.sweep.SweepMessage.CallRoll;
import io.faultline.sweep.SweepMessage.FetchRows;
import io.faultline.sweep.SweepMessage.FindPlan;
import io.faultline.sweep.SweepMessage.GetStatus;
import io.faultline.sweep.SweepMessage.Grow;
import io.faultline.sweep.SweepMessage.NodeNews;
import io.faultline.sweep.SweepMessage.Progressed;
import io.faultline.sweep.SweepMessage.RepeatOld;
import io.faultline.sweep.SweepMessage.Report;
import io.faultline.sweep.SweepMessage.Reports;
import io.faultline.sweep.SweepMessage.StillRunning;
import io.faultline.sweep.SweepMessage.Stopping;
import io.faultline.sweep.SweepMessage.Submit;
import io.faultline.sweep.SweepMessage.Survey;
import io.faultline.sweep.SweepMessage.Watch;
import io.faultline.sweep.SweepMessage.WorkerLost;
import io.faultline.sweep.SweepMessage.Written;
import io.faultline.sweep.SweepSnapshot.Sweep;
import io.faultline.sweep.SweepSnapshot.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one actor that knows which points of a sweep are done: it gives points out, and writes what
 * came of each to its journal before it says so.
 *
 * <p>There is one sweep at a time. Behind {@link SweepDesk}, which answers questions while this
 * reads its journal.
 *
 * <p>Results that come while others are written are written together, as one event. Its memory and
 * its snapshots have a bit a point. Events are never deleted, so a snapshot that cannot be read
 * costs time alone.
 *
 * <p>A run may end the process that it shares with this actor. The points of the workers in that
 * process are therefore written before they are begun, in the same write as the results.
 *
 * <p>All runs of a sweep are made by one build. A sweep that has runs of another build than this
 * actor's gets no work until those are discarded.
 *
 * <p>No worker's message makes it look at all workers. The list of nodes in its status is therefore
 * renewed only once a second, and when a node comes or goes.
 */
final class SweepCoordinator extends EventSourcedBehavior<SweepMessage, SweepEvent, SweepState> {

  /** There is one coordinator. */
  static final PersistenceId PERSISTENCE_ID = PersistenceId.ofUniqueId("sweeps");

  private static final Logger LOG = LoggerFactory.getLogger(SweepCoordinator.class);
  private static final int SNAPSHOT_EVERY = 100;
  private static final int SNAPSHOTS_KEPT = 2;

  /** Events that may follow before a snapshot is stored. */
  private static final int MARGIN = 100;

  private static final int SHOWN_ID = 12;
  private static final Duration SURVEY_EVERY = Duration.ofSeconds(1);

  /** A node that has not joined by then has probably been removed. */
  private static final int LONGEST_JOIN_SECONDS = 30;

  private static final Duration LONGEST_STOP = Duration.ofSeconds(5);

  private final ActorContext<SweepMessage> context;
  private final ActorRef<SweepMessage> desk;
  private final ActorRef<RowReader.Message> rows;

  /** It runs nothing here, but knows the sweeps and this program. */
  private final PointRunner runner;

  private final Maker maker;
  private final TimerScheduler<SweepMessage> timers;
  private final SweepStatus.Coordinator identity;
  private final Roster roster = new Roster();
  private final Throughput throughput = new Throughput();

  /** The workers in this process, unless the sweep is local: nothing restarts that by itself. */
  private final Set<String> own = new HashSet<>();

  private final @Nullable Cancellable shutdownTask;

  private boolean stopping;

  /** What an earlier process was running when it ended, until that is counted. */
  private List<Integer> orphans = List.of();

  /** Null unless there is a sweep that may get work. */
  private @Nullable Blame blame;

  private Dispatch dispatch = new Dispatch(RunOrder.ascending(0), new BitSet());
  private List<SweepStatus.Node> nodes = List.of();
  private List<SweepStatus.Unfit> unfit = List.of();

  private SweepCoordinator(
      ActorContext<SweepMessage> context,
      TimerScheduler<SweepMessage> timers,
      ActorRef<SweepMessage> desk,
      ActorRef<RowReader.Message> rows,
      PointRunner runner) {
    super(PERSISTENCE_ID);
    this.runner = runner;
    this.maker = runner.maker();
    this.timers = timers;
    this.identity =
        new SweepStatus.Coordinator(ClusterNews.subscribe(context), System.currentTimeMillis());
    context.setLoggerName("akka.persistence.coordinator"); // The desk reports its failures.
    this.context = context;
    this.desk = desk;
    this.rows = rows;
    this.shutdownTask = identity.address().equals(SweepSystem.LOCAL) ? null : stopInOrder(context);
  }

  private static Cancellable stopInOrder(ActorContext<SweepMessage> context) {
    ActorRef<SweepMessage> self = context.getSelf();
    Scheduler scheduler = context.getSystem().scheduler();
    return CoordinatedShutdown.get(context.getSystem())
        .addCancellableTask(
            CoordinatedShutdown.PhaseBeforeServiceUnbind(),
            "release-runs",
            () -> AskPattern.ask(self, Stopping::new, LONGEST_STOP, scheduler));
  }

  /**
   * A coordinator.
   *
   * @param desk told {@link Progressed}
   * @param rows reads the journal
   */
  static Behavior<SweepMessage> create(
      ActorRef<SweepMessage> desk, ActorRef<RowReader.Message> rows, PointRunner runner) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(context -> new SweepCoordinator(context, timers, desk, rows, runner)));
  }

  @Override
  public SweepState emptyState() {
    return new SweepState();
  }

  @Override
  public EventHandler<SweepState, SweepEvent> eventHandler() {
    return SweepState::apply;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, SNAPSHOTS_KEPT);
  }

  /** The state changes in place, so what is stored is a copy. */
  @Override
  public SnapshotAdapter<SweepState> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(SweepState state) {
        return state.snapshot();
      }

      @Override
      public SweepState fromJournal(Object stored) {
        return SweepState.of((SweepSnapshot) stored);
      }
    };
  }

  @Override
  public SignalHandler<SweepState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            state -> {
              open(state);
              timers.startTimerWithFixedDelay(new Survey(), SURVEY_EVERY);
              if (!state.fromSnapshot() && state.replayed() > SNAPSHOT_EVERY + MARGIN) {
                LOG.warn(
                    "the last snapshot could not be read; replayed all {} events instead",
                    state.replayed());
              }
              LOG.info("recovered from the journal: {}", status(state).countsOnly());
            })
        .onSignal(
            PostStop.instance(),
            state -> Optional.ofNullable(shutdownTask).ifPresent(Cancellable::cancel))
        .build();
  }

  @Override
  public CommandHandler<SweepMessage, SweepEvent, SweepState> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Reports.class, this::onReports)
        .onCommand(StillRunning.class, this::onStillRunning)
        .onCommand(Watch.class, this::onWatch)
        .onCommand(WorkerLost.class, this::onWorkerLost)
        .onCommand(CallRoll.class, this::onCallRoll)
        .onCommand(NodeNews.class, this::onNodeNews)
        .onCommand(Survey.class, (state, tick) -> onSurvey(state))
        .onCommand(Stopping.class, this::onStopping)
        .onCommand(Submit.class, this::onSubmit)
        .onCommand(Grow.class, this::onGrow)
        .onCommand(RepeatOld.class, this::onRepeatOld)
        .onCommand(FindPlan.class, this::onFindPlan)
        .onCommand(FetchRows.class, this::onFetchRows)
        .onCommand(GetStatus.class, this::onGetStatus)
        .onCommand(Report.class, notForThis -> Effect().none())
        .onCommand(Progressed.class, notForThis -> Effect().none())
        .onCommand(Written.class, notForThis -> Effect().none())
        .build();
  }

  private Effect<SweepEvent, SweepState> onFindPlan(SweepState state, FindPlan find) {
    Optional<Sweep> found = state.find(find.idOrName());
    boolean unfinished = found.filter(sweep -> !sweep.complete()).isPresent();
    List<String> builds =
        Stream.concat(
                found.flatMap(state::tally).stream()
                    .flatMap(tally -> tally.models().stream())
                    .map(made -> made.build().id()),
                Stream.ofNullable(unfinished ? maker.build() : null))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    find.replyTo()
        .tell(
            new StoredPlan(
                found.map(Sweep::plan).orElse(null), builds, unfinished ? old(state) : 0, maker));
    return Effect().none();
  }

  /** How many runs of the current sweep another build has made. */
  private int old(SweepState state) {
    return maker.toBuild().map(state::doneByOthers).orElse(0);
  }

  private Effect<SweepEvent, SweepState> onSubmit(SweepState state, Submit submit) {
    SweepPlan plan = submit.plan();
    Optional<Sweep> known = state.sweep(plan.id());
    Optional<Sweep> other = state.current().filter(sweep -> !sweep.plan().id().equals(plan.id()));
    boolean underWay = other.isPresent() && !other.get().complete();
    if (!submit.fresh() && other.isPresent() && (underWay || submit.alone())) {
      submit.replyTo().tell(new SubmitReply.Refused(otherSweep(state, other.get(), plan)));
      return Effect().none();
    }
    if (!submit.fresh() && known.isPresent()) {
      int done = known.get().complete() ? plan.points() : state.doneCount();
      submit.replyTo().tell(new SubmitReply.Accepted(done, "", 0));
      return Effect().none();
    }
    // A cluster keeps the other sweeps that are complete, and they can still be collected.
    Optional<Sweep> replaced = other.filter(sweep -> underWay || submit.alone());
    // A sweep that has grown shares its rows with its earlier forms, so they count once.
    Optional<Sweep> own =
        known.filter(sweep -> replaced.stream().noneMatch(it -> it.first() == sweep.first()));
    List<Sweep> discards = Stream.concat(own.stream(), replaced.stream()).toList();
    String discardedName =
        String.join(
            " and ", discards.stream().map(sweep -> sweep.plan().name()).distinct().toList());
    int discarded =
        discards.stream()
            .mapToInt(sweep -> sweep.complete() ? sweep.plan().points() : state.doneCount())
            .sum();
    return Effect()
        .persist(new SweepSubmitted(plan))
        .thenRun(
            begun -> {
              LOG.info("started sweep {} with {} runs", plan.name(), plan.points());
              // The desk must have the new status before the client can ask for it.
              open(begun);
              submit.replyTo().tell(new SubmitReply.Accepted(0, discardedName, discarded));
            });
  }

  /** One write changes the plan and keeps the rows, so a kill leaves the old sweep or the new. */
  private Effect<SweepEvent, SweepState> onGrow(SweepState state, Grow grow) {
    Optional<SubmitReply> obstacle = obstacle(state, grow);
    if (obstacle.isPresent()) {
      grow.replyTo().tell(obstacle.get());
      return Effect().none();
    }
    int before =
        state.donePoints(state.sweep(grow.from()).orElseThrow()).cardinality() - grow.failed();
    List<SweepEvent> events = new ArrayList<>();
    events.add(new SweepGrown(grow.from(), grow.plan(), grow.numbers()));
    if (grow.repeatOld()) {
      maker.toBuild().ifPresent(kept -> events.add(new OldRunsDiscarded(kept)));
    }
    return Effect()
        .persist(events)
        .thenRun(
            grown -> {
              LOG.info("sweep {} now has {} runs", grow.plan().name(), grow.plan().points());
              open(grown);
              int kept = grown.doneCount();
              grow.replyTo().tell(new SubmitReply.Accepted(kept, "", before - kept));
            });
  }

  private Optional<SubmitReply> obstacle(SweepState state, Grow grow) {
    Optional<Sweep> earlier = state.sweep(grow.from());
    Optional<Tally> tally = earlier.flatMap(state::tally);
    if (tally.isEmpty() || !(state.runs(grow.from()) || state.current().orElseThrow().complete())) {
      return Optional.of(new SubmitReply.Refused("another sweep has been submitted since"));
    }
    BitSet done = state.donePoints(earlier.orElseThrow());
    int kept = grow.numbers().of(done).cardinality();
    int lost = done.cardinality() - kept - grow.failed();
    if (lost != 0) {
      return Optional.of(
          new SubmitReply.Refused(
              lost < 0
                  ? "its runs have been discarded since"
                  : lost + (lost == 1 ? " finished run" : " finished runs") + " would be lost"));
    }
    tally.get().models().stream()
        .filter(made -> maker.is(made.build()))
        .forEach(made -> done.andNot(BitSet.valueOf(made.done())));
    int old = grow.numbers().of(done).cardinality();
    return old == 0 || grow.repeatOld() || kept == grow.plan().points()
        ? Optional.empty()
        : Optional.of(new SubmitReply.OfOtherBuild(old));
  }

  private Effect<SweepEvent, SweepState> onRepeatOld(SweepState state, RepeatOld repeat) {
    if (!state.runs(repeat.sweep())) {
      repeat.replyTo().tell(new SubmitReply.Refused("has run another sweep since this one"));
      return Effect().none();
    }
    int old = state.doneByOthers(repeat.kept());
    if (old == 0) {
      repeat.replyTo().tell(new SubmitReply.Accepted(state.doneCount(), "", 0));
      return Effect().none();
    }
    return Effect()
        .persist(new OldRunsDiscarded(repeat.kept()))
        .thenRun(
            after -> {
              open(after);
              repeat.replyTo().tell(new SubmitReply.Accepted(after.doneCount(), "", old));
            });
  }

  private String otherSweep(SweepState state, Sweep other, SweepPlan plan) {
    SweepPlan here = other.plan();
    String done = state.doneCount() + " of " + here.points() + " runs done";
    return "already has a different sweep: "
        + here.name()
        + " ("
        + here.id().substring(0, SHOWN_ID)
        + (here.name().equals(plan.name()) ? ", an earlier definition with the same name" : "")
        + "), with "
        + done
        + (isHeld(state) ? ", which waits for " + ModelCounts.OPTION : "");
  }

  /** Whether the sweep is unfinished, and this build must not go on with it. */
  private boolean isHeld(SweepState state) {
    return state.current().filter(sweep -> !sweep.complete()).isPresent() && old(state) > 0;
  }

  /** Has what is not done given out. */
  private void open(SweepState state) {
    Optional<SweepPlan> plan = state.current().map(Sweep::plan);
    dispatch =
        new Dispatch(plan.map(runner::order).orElse(RunOrder.ascending(0)), state.donePoints());
    blame =
        plan.isEmpty() || isHeld(state)
            ? null
            : new Blame(plan.get(), runner, state.losses(), dispatch);
    RunsBegun begun = state.losses().begun();
    boolean isOfThisProcess = begun.start().equals(String.valueOf(context.getSystem().startTime()));
    orphans = isOfThisProcess ? List.of() : begun.points();
    plan.ifPresent(roster::begin);
    throughput.reset();
    context.getSelf().tell(new Survey());
    survey(state);
  }

  /**
   * Writes entries, and then tells idle workers what to do.
   *
   * @param queue how many workers have asked at the same time
   */
  private EffectBuilder<SweepEvent, SweepState> write(
      SweepState state, Entries entries, int queue) {
    List<Report> employed = blame == null ? List.of() : prepare(state, blame, entries, queue);
    return Effect()
        .persist(entries.events())
        .thenRun(
            (SweepState recorded) -> {
              for (Report report : employed) {
                Given given = dispatch.given(report.worker()).orElseThrow();
                SweepPlan plan = recorded.current().orElseThrow().plan();
                tell(report, plan, given.attempt(), given.points());
              }
              boolean completed =
                  !entries.points().isEmpty() && recorded.current().orElseThrow().complete();
              if (roster.takeChange() || completed) {
                survey(recorded);
              } else {
                desk.tell(new Progressed(status(recorded)));
              }
            });
  }

  /** Adds what has to be in the journal before workers go on, and returns those that do. */
  private List<Report> prepare(SweepState state, Blame blame, Entries entries, int queue) {
    List<Integer> lost = orphans.stream().filter(point -> !entries.isDone(point)).toList();
    orphans = List.of();
    if (!lost.isEmpty()) {
      LOG.warn(
          "the coordinator's node ended unexpectedly in these runs of sweep {}: {}",
          state.current().orElseThrow().plan().name(),
          lost);
      blame.lose(lost, identity.address(), entries);
    }
    boolean moreAreBarred = blame.failBarred(identity.address(), entries);
    entries.points().forEach(dispatch::done);
    if (moreAreBarred) {
      context.getSelf().tell(new Survey());
    }
    List<Report> employed = moreAreBarred || stopping ? List.of() : employ(queue);
    List<Integer> begun =
        own.stream()
            .flatMap(worker -> dispatch.given(worker).stream())
            .flatMap(given -> given.points().stream())
            .filter(point -> !stopping && !entries.isDone(point))
            .sorted()
            .toList();
    List<Integer> known =
        state.losses().begun().points().stream()
            .filter(point -> !entries.isDone(point) && !lost.contains(point))
            .toList();
    if (!begun.equals(known)) {
      entries.note(
          new RunsBegun(own.stream().findAny().map(SweepWorker::startOf).orElse(""), begun));
    }
    return employed;
  }

  /** Gives points to idle workers, until either they or the points run out. */
  private List<Report> employ(int queue) {
    List<Report> employed = new ArrayList<>();
    Iterator<Report> idle = roster.available().iterator();
    while (dispatch.hasPoints() && idle.hasNext()) {
      Report report = idle.next();
      if (dispatch.give(report.worker(), report.number(), queue, roster.fit()).isPresent()) {
        employed.add(report);
      }
    }
    employed.forEach(report -> roster.employ(report.worker()));
    return employed;
  }

  private void tell(Report report, SweepPlan plan, int attempt, List<Integer> points) {
    SweepPlan news = report.sweep().equals(plan.id()) ? plan.withoutText() : plan;
    report.replyTo().tell(new WorkerMessage.Work(report.number(), news, attempt, points, maker));
  }

  /** Writes results, and tells each worker when all of them are written. */
  private Effect<SweepEvent, SweepState> onReports(SweepState state, Reports together) {
    Optional<SweepPlan> plan = state.current().map(Sweep::plan);
    Entries entries = new Entries(state);
    for (Report report : together.reports()) {
      know(report.worker(), report.replyTo());
      Optional<Given> answer =
          dispatch.given(report.worker()).filter(given -> given.report() >= report.number());
      if (answer.isPresent()) { // the worker has missed it
        tell(report, plan.orElseThrow(), answer.get().attempt(), answer.get().points());
      } else {
        take(state, report, entries);
        roster.park(report.written(), plan.filter(report::declines).isPresent());
      }
    }
    return write(state, entries, together.reports().size())
        .thenRun(
            () -> {
              together.replyTo().tell(new Written());
              for (Report report : together.reports()) {
                if (!report.results().isEmpty() && roster.isIdle(report.worker())) {
                  plan.ifPresent(current -> tell(report, current, 0, List.of()));
                }
              }
            });
  }

  private void know(String worker, ActorRef<WorkerMessage> reference) {
    if (roster.add(worker)) {
      watch(worker, reference, roster.wasLost(worker) ? 0 : LONGEST_JOIN_SECONDS);
      if (reference.path().address().hasLocalScope() && !isLocal(worker)) {
        own.add(worker);
      }
    }
  }

  /** While a restarted node joins, Akka would report its workers as dead, like the former ones. */
  private void watch(String worker, ActorRef<WorkerMessage> reference, int patience) {
    if (patience == 0 || ClusterNews.hasJoined(context, reference.path().address())) {
      context.watchWith(reference, new WorkerLost(worker));
    } else {
      timers.startSingleTimer(new Watch(worker, reference, patience - 1), Duration.ofSeconds(1));
    }
  }

  private Effect<SweepEvent, SweepState> onWatch(Watch due) {
    watch(due.worker(), due.reference(), due.patience());
    return Effect().none();
  }

  private static boolean isLocal(String worker) {
    return SweepWorker.nodeOf(worker).equals(SweepSystem.LOCAL);
  }

  /** Notes what a report has to leave in the journal, if anything. */
  private void take(SweepState state, Report report, Entries entries) {
    String worker = report.worker();
    List<Integer> given = new ArrayList<>(dispatch.takeBack(worker));
    // An earlier coordinator of another build may have given out these points.
    List<PointResult> results =
        report.results().stream()
            .filter(result -> state.runs(report.sweep()) && result.run().maker().equals(maker))
            .toList();
    int last = state.lastPoint(worker);
    boolean written = results.stream().anyMatch(result -> result.row().point() == last);
    for (PointResult result : results) {
      int point = result.row().point();
      boolean wasGiven = given.remove((Integer) point);
      if (written) { // the worker only missed the answer
        written = point != last;
      } else if (entries.isDone(point)) {
        LOG.warn("dropped a duplicate result for run {} from {}", point, worker);
        entries.drop(point, result.run());
      } else if (!result.mayRetry()
          || (wasGiven && dispatch.attempts(point) + 1 >= PointRunner.MOST_ATTEMPTS)) {
        entries.add(result.row(), result.run());
        roster.credit(worker);
        Optional.ofNullable(blame).ifPresent(present -> present.survived(point));
        dispatch.took(result.run().wallNanos());
      } else if (wasGiven) {
        LOG.warn("run {} failed on {}: {}", point, worker, result.row().error());
        dispatch.repeat(point, true);
      }
    }
    given.forEach(point -> dispatch.repeat(point, false));
  }

  private Effect<SweepEvent, SweepState> onStillRunning(SweepState state, StillRunning running) {
    know(running.worker(), running.replyTo());
    dispatch.takeBack(running.worker(), running.left());
    return write(state, new Entries(state), 1);
  }

  private Effect<SweepEvent, SweepState> onWorkerLost(SweepState state, WorkerLost lost) {
    String worker = lost.worker();
    boolean inOrder = stopping || isLocal(worker) || roster.isLeaving(worker);
    List<Integer> points =
        dispatch.takeBack(worker).stream().filter(point -> !state.isDone(point)).toList();
    Entries entries = new Entries(state);
    int failed = 0;
    if (blame == null || points.isEmpty() || inOrder || roster.wasLost(worker)) {
      points.forEach(point -> dispatch.repeat(point, false));
    } else {
      failed = blame.lose(points, worker, entries);
    }
    own.remove(worker);
    roster.remove(worker, points.size() - failed, failed);
    return write(state, entries, 1);
  }

  private Effect<SweepEvent, SweepState> onStopping(SweepState state, Stopping stop) {
    stopping = true;
    return write(state, new Entries(state), 1).thenRun(() -> stop.replyTo().tell(Done.done()));
  }

  private Effect<SweepEvent, SweepState> onCallRoll(CallRoll call) {
    call.replyTo().tell(roster.answer(call.node()));
    return Effect().none();
  }

  private Effect<SweepEvent, SweepState> onNodeNews(NodeNews news) {
    roster.hear(news);
    return Effect().none();
  }

  private Effect<SweepEvent, SweepState> onSurvey(SweepState state) {
    return write(state, new Entries(state), 1).thenRun((SweepState recorded) -> survey(recorded));
  }

  private Effect<SweepEvent, SweepState> onFetchRows(SweepState state, FetchRows fetch) {
    Optional<Sweep> sweep = state.sweep(fetch.sweep());
    if (sweep.isEmpty()) {
      fetch.replyTo().tell(RowsPage.none(fetch.from(), "the sweep no longer exists"));
      return Effect().none();
    }
    rows.tell(
        new RowReader.Read(
            Math.max(fetch.from(), sweep.get().first()),
            sweep.get().last(),
            sweep.get().columns(),
            sweep.get().discards(),
            sweep.get().growths(),
            fetch.replyTo()));
    return Effect().none();
  }

  private Effect<SweepEvent, SweepState> onGetStatus(SweepState state, GetStatus question) {
    survey(state);
    question.replyTo().tell(status(state));
    return Effect().none();
  }

  private void survey(SweepState state) {
    throughput.see(System.nanoTime(), state.doneCount(), roster.busy());
    nodes = roster.nodes();
    unfit =
        isHeld(state)
            ? List.of(
                new SweepStatus.Unfit(
                    identity.address(),
                    "another build made %d runs of this sweep; submit it again with %s"
                        .formatted(old(state), ModelCounts.OPTION)))
            : roster.unfitNodes();
    desk.tell(new Progressed(status(state)));
  }

  private SweepStatus status(SweepState state) {
    Optional<Sweep> current = state.current();
    if (current.isEmpty()) {
      return new SweepStatus(
          SweepStatus.Phase.IDLE,
          "",
          "",
          0,
          0,
          0,
          0,
          0,
          roster.fit(),
          List.of(),
          List.of(),
          "",
          null,
          null,
          identity,
          nodes);
    }
    SweepPlan plan = current.get().plan();
    boolean complete = current.get().complete();
    boolean moves = !complete && roster.fit() > 0;
    return new SweepStatus(
        complete ? SweepStatus.Phase.COMPLETE : SweepStatus.Phase.RUNNING,
        plan.id(),
        plan.name(),
        plan.points(),
        state.doneCount(),
        state.failedCount(),
        state.droppedCount(),
        dispatch.running(),
        roster.fit(),
        unfit,
        state.models(),
        "",
        moves ? throughput.perSecond() : null,
        moves ? throughput.secondsFor(plan.points() - state.doneCount()) : null,
        identity,
        nodes);
  }
}
