package io.faultline.sweep;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Has the disk keep what a journal in files was given: a commit there is written and not synced, so
 * that it outlives the process and not a power cut. Needs a thread that may block.
 */
final class JournalSync extends AbstractBehavior<JournalSync.Tick> {

  private static final Duration PAUSE = Duration.ofSeconds(3);

  private final SweepJournal journal;
  private final JournalHealth health;

  /** Time to do it again. */
  record Tick() {}

  private JournalSync(ActorContext<Tick> context, SweepJournal journal, JournalHealth health) {
    super(context);
    this.journal = journal;
    this.health = health;
  }

  /** Does it every few seconds until it is stopped. */
  static Behavior<Tick> create(SweepJournal journal, JournalHealth health) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), PAUSE);
          return Behaviors.setup(context -> new JournalSync(context, journal, health));
        });
  }

  @Override
  public Receive<Tick> createReceive() {
    return newReceiveBuilder().onMessage(Tick.class, tick -> sync()).build();
  }

  private Behavior<Tick> sync() {
    if (!health.failure().isEmpty()) {
      return Behaviors.stopped();
    }
    try {
      journal.sync();
    } catch (SQLException e) {
      health.failed(e, false);
    }
    return this;
  }
}
