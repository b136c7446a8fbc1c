package io.faultline.config;

/**
 * Thrown for invalid input. The message has one or two lines and is meant for the user. It names
 * the source (a file and line, a preset or {@code --set}), the key, the problem and what would be
 * valid. For an experiment with several errors, it has one such line for each.
 */
public final class ConfigError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an error with a message for the user. */
  public ConfigError(String message) {
    super(message);
  }

  /** Creates an error with a message for the user and the exception that revealed the problem. */
  public ConfigError(String message, Throwable cause) {
    super(message, cause);
  }
}
