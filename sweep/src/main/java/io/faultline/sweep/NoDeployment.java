package io.faultline.sweep;

import akka.serialization.SerializerWithStringManifest;
import java.io.NotSerializableException;

/**
 * Replaces Akka's serializer of the message that creates an actor on another node. That one decodes
 * the actor's {@code Props} before the allow list is consulted, and so constructs any {@code
 * IndirectActorProducer} that a peer names.
 */
public final class NoDeployment extends SerializerWithStringManifest {

  private static final String REFUSAL = "Faultline's nodes do not create actors for each other";

  /** The number of the serializer that this replaces. */
  @Override
  public int identifier() {
    return 3;
  }

  @Override
  public String manifest(Object message) {
    return "";
  }

  @Override
  public byte[] toBinary(Object message) {
    throw new IllegalArgumentException(REFUSAL);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    throw new NotSerializableException(REFUSAL);
  }
}
