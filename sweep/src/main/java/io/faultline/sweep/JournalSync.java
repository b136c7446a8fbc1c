package io.faultline.sweep;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the disk keep what a journal in files was given: a commit there is written and not synced, so
 * that it outlives the process and not a power cut. Needs a thread that may block.
 */
final class JournalSync extends AbstractBehavior<JournalSync.Tick> {

  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Logger LOG = LoggerFactory.getLogger(JournalSync.class);

  private final SweepJournal journal;

  /** Time to do it again. */
  record Tick() {}

  private JournalSync(ActorContext<Tick> context, SweepJournal journal) {
    super(context);
    this.journal = journal;
  }

  /** Does it every few seconds until it is stopped. */
  static Behavior<Tick> create(SweepJournal journal) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), PAUSE);
          return Behaviors.setup(context -> new JournalSync(context, journal));
        });
  }

  @Override
  public Receive<Tick> createReceive() {
    return newReceiveBuilder().onMessage(Tick.class, tick -> sync()).build();
  }

  private Behavior<Tick> sync() {
    try {
      journal.sync();
    } catch (SQLException e) {
      LOG.warn(
          "cannot sync the journal, so a power failure could lose recent results: {}",
          e.getMessage());
    }
    return this;
  }
}
