package io.faultline.config;

/** Whether the bytecode of a user's class, with all that it uses, determines how it behaves. */
public sealed interface ClassIdentity {

  /** Classes with the same hash behave alike. */
  record Certain(String sha256) implements ClassIdentity {}

  /** The reason is a clause such as "Mine uses java.lang.System.nanoTime". */
  record InDoubt(String reason) implements ClassIdentity {}
}
