package io.faultline.actors.memory;

/** Ends a run in which a task would reclaim without end, and Linux would kill no process. */
public final class Livelock extends OutOfMemory {

  private static final long serialVersionUID = 1;

  Livelock(String message) {
    super(message);
  }
}
