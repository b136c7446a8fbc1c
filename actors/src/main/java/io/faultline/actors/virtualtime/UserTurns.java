package io.faultline.actors.virtualtime;

import akka.dispatch.Mailbox;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Runs users' actors. Such an actor handles a message as soon as it is sent, within the turn of the
 * sender. It therefore takes no place in the run queue, and the machine's own actors run in the
 * same order as without it.
 */
final class UserTurns {

  private final Carriers carriers;
  private final ArrayDeque<Runnable> mailboxes = new ArrayDeque<>();
  private boolean running;
  private @Nullable Runnable turn;

  UserTurns(Carriers carriers) {
    this.carriers = carriers;
  }

  /** Whether a user's actor is handling a message. */
  boolean isRunning() {
    return running;
  }

  /** The mailbox whose turn it is. Another thread may ask while the carrier is stuck. */
  @Nullable Mailbox mailbox() {
    return turn instanceof Mailbox mailbox ? mailbox : null;
  }

  /** Runs a mailbox, and all others that it makes runnable. Only on the single carrier. */
  void run(Runnable mailbox) {
    mailboxes.add(mailbox);
    if (running) {
      return;
    }
    running = true;
    try {
      for (long turns = 0; turns < carriers.tasksPerInstant && !mailboxes.isEmpty(); turns++) {
        turn = mailboxes.remove();
        turn.run();
      }
    } finally {
      running = false;
      turn = null;
    }
    if (!mailboxes.isEmpty()) {
      carriers.fail(carriers.instantTooLong(mailbox, mailboxes));
      mailboxes.forEach(carriers::execute); // They need a turn in order to stop.
      mailboxes.clear();
    }
  }
}
