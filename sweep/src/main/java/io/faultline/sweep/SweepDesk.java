package io.faultline.sweep;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.faultline.sweep.SweepMessage.GetStatus;
import io.faultline.sweep.SweepMessage.Progressed;
import io.faultline.sweep.SweepMessage.Report;
import io.faultline.sweep.SweepMessage.Reports;
import io.faultline.sweep.SweepMessage.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a sweep is submitted and asked about: answers questions by what it was told last, also
 * while the coordinator reads its journal, and passes everything else on to it.
 *
 * <p>Results that come while others are written wait here and are then written together, so that a
 * slow journal gets longer writes and not a longer queue.
 *
 * <p>A coordinator that cannot write to its journal stops, and this begins anew with another one.
 * Once {@link JournalHealth} has given up, this only says why.
 */
public final class SweepDesk extends AbstractBehavior<SweepMessage> {

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);
  private static final double PAUSE_SPREAD = 0.2;

  /** Results that are written together: once there are so many, no further report is added. */
  private static final int ENOUGH_TOGETHER = 256;

  private final ActorRef<SweepMessage> coordinator;
  private final JournalHealth health;
  private SweepStatus status = SweepStatus.recovering();
  private final Map<String, Report> waiting = new LinkedHashMap<>();
  private boolean writing;

  private SweepDesk(
      ActorContext<SweepMessage> context,
      String readJournal,
      JournalHealth health,
      PointRunner runner) {
    super(context);
    this.health = health;
    ActorRef<RowReader.Message> rows = context.spawn(RowReader.create(readJournal), "rows");
    coordinator =
        context.spawn(SweepCoordinator.create(context.getSelf(), rows, runner), "coordinator");
    context.watch(coordinator);
  }

  /**
   * A desk with its coordinator.
   *
   * @param readJournal id of the plugin that reads the journal
   */
  static Behavior<SweepMessage> create(
      String readJournal, JournalHealth health, PointRunner runner) {
    return Behaviors.supervise(
            Behaviors.<SweepMessage>setup(
                context -> new SweepDesk(context, readJournal, health, runner)))
        .onFailure(
            SupervisorStrategy.restartWithBackoff(FIRST_PAUSE, LONGEST_PAUSE, PAUSE_SPREAD)
                .withLoggingEnabled(false));
  }

  @Override
  public Receive<SweepMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(GetStatus.class, this::onGetStatus)
        .onMessage(Progressed.class, this::onProgressed)
        .onMessage(Report.class, this::onReport)
        .onMessage(Written.class, written -> onWritten())
        .onAnyMessage(this::passOn)
        .onSignal(ChildFailed.class, this::onCoordinatorFailed)
        .build();
  }

  private Behavior<SweepMessage> onCoordinatorFailed(ChildFailed failed) {
    health.failed(failed.getCause(), status.phase() == SweepStatus.Phase.RECOVERING);
    if (health.failure().isEmpty()) {
      throw new IllegalStateException("the coordinator is restarted", failed.getCause());
    }
    return this;
  }

  private Behavior<SweepMessage> onGetStatus(GetStatus question) {
    question.replyTo().tell(status.withFailure(health.failure()));
    return this;
  }

  private Behavior<SweepMessage> onProgressed(Progressed progressed) {
    status = progressed.status();
    health.recorded(status.done());
    return this;
  }

  private Behavior<SweepMessage> onReport(Report report) {
    waiting.put(report.worker(), report); // in place of the same, if it was told again
    return writing ? this : write();
  }

  private Behavior<SweepMessage> onWritten() {
    writing = false;
    return waiting.isEmpty() ? this : write();
  }

  private Behavior<SweepMessage> write() {
    List<Report> together = new ArrayList<>();
    int results = 0;
    Iterator<Report> next = waiting.values().iterator();
    while (next.hasNext() && results < ENOUGH_TOGETHER) {
      Report report = next.next();
      next.remove();
      together.add(report);
      results += report.results().size();
    }
    writing = true;
    coordinator.tell(new Reports(together, getContext().getSelf()));
    return this;
  }

  private Behavior<SweepMessage> passOn(SweepMessage message) {
    coordinator.tell(message);
    return this;
  }
}
