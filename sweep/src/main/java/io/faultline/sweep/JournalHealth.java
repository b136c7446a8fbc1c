package io.faultline.sweep;

import java.io.IOException;
import java.util.Objects;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when a coordinator gives up its journal. Several threads may use it. */
final class JournalHealth {

  private static final Logger LOG = LoggerFactory.getLogger(JournalHealth.class);

  /** A write to a file can time out on a busy host. */
  private static final int ATTEMPTS_WITH_FILES = 3;

  /** With the pauses of {@link SweepDesk}, a server has about two minutes to come back. */
  private static final int ATTEMPTS_WITH_SERVER = 10;

  private final String place;
  private final boolean shared;
  private int failures;
  private int lastDone;
  private String failure = "";

  JournalHealth(String place, boolean shared) {
    this.place = place;
    this.shared = shared;
  }

  static JournalHealth of(SweepJournal journal) {
    return new JournalHealth(journal.place(), journal.isShared());
  }

  /** Only a recorded run shows that the journal works again. */
  synchronized void recorded(int done) {
    if (done != lastDone) {
      lastDone = done;
      failures = 0;
    }
  }

  /** Counts a failure. An error of the file system is final at once. */
  synchronized void failed(Throwable cause, boolean reading) {
    if (!failure.isEmpty()) {
      return;
    }
    String what =
        (reading && !isFailedWrite(cause) ? "cannot read " : "cannot write to ")
            + place
            + ": "
            + reason(cause);
    failures++;
    if (failures >= (shared ? ATTEMPTS_WITH_SERVER : ATTEMPTS_WITH_FILES)
        || (!shared && root(cause) instanceof IOException)) {
      failure = what;
    } else if (failures == 1 && shared) {
      LOG.warn("{}; trying again", what);
    }
  }

  /** Once a write has failed, H2 closes its file, and reads fail with that write as their cause. */
  private static boolean isFailedWrite(Throwable failure) {
    Throwable cause = failure.getCause();
    return (failure instanceof MVStoreException store
            && store.getErrorCode() == DataUtils.ERROR_WRITING_FAILED)
        || (cause != null && isFailedWrite(cause));
  }

  private static String reason(Throwable failure) {
    Throwable root = root(failure);
    return Objects.requireNonNullElse(root.getMessage(), root.toString())
        .strip()
        .replaceAll("\\s+", " ");
  }

  private static Throwable root(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure : root(cause);
  }

  /** Why the journal was given up, in one line; empty if it is still in use. */
  synchronized String failure() {
    return failure;
  }
}
