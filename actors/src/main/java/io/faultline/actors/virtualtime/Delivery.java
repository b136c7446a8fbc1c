package io.faultline.actors.virtualtime;

/**
 * How a message gets to its actor. Both ways deliver the same messages in the same order, so this
 * is a setting of the runtime and no part of an experiment.
 */
public enum Delivery {

  /**
   * Through {@link Shortcut} and {@link CarrierQueue}, which bypass Akka's envelope, mailbox and
   * behavior interpreter. A runtime with several carriers uses {@link #AKKA} instead.
   */
  FAST,

  /** Through Akka's own actor references, mailboxes and behavior interpreter. */
  AKKA
}
