package io.faultline.protocol.observation;

/** An observation of a process. Its actor is {@code process-NAME}. */
public interface ProcessEvent extends Observation {
  /** The process starts its tasks. */
  record Started(long nanos, String actor) implements ProcessEvent {}

  /** One of its tasks has ended, normally or after a kill. */
  record TaskEnded(long nanos, String actor, String task) implements ProcessEvent {}

  /**
   * The process gets a fatal signal.
   *
   * @param signal {@code SIGKILL} or {@code SIGBUS}
   * @param why the reason, in words that may change with a release
   */
  record Killed(long nanos, String actor, String signal, String why) implements ProcessEvent {}

  /**
   * The process begins to free its memory, because it has {@code exits = true} and its tasks have
   * ended.
   */
  record Exited(long nanos, String actor) implements ProcessEvent {}
}
