package io.faultline.actors.memory;

/** Ends a run in which neither reclaim nor the OOM killer makes room. */
public sealed class OutOfMemory extends RuntimeException permits Livelock {

  private static final long serialVersionUID = 1;

  OutOfMemory(String message) {
    super(message);
  }
}
