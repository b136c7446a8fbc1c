package io.faultline.study.output;

/** A result that cannot be stored where the user wants it; the message says where and why. */
public final class UnwritableOutput extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnwritableOutput(String message) {
    super(message);
  }

  public UnwritableOutput(String message, Throwable cause) {
    super(message, cause);
  }

  /** Adds what to do next if this is a failed write. Any other failure stays as it is. */
  public UnwritableOutput ifWriting(String remedy) {
    String message = String.valueOf(getMessage());
    return message.startsWith("cannot write to ")
        ? new UnwritableOutput(message + "; when that is fixed, " + remedy, this)
        : this;
  }
}
