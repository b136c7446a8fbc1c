package io.faultline.sweep;

/**
 * A run cannot use the trace or the code that the plan names. It must leave no row, not even a
 * failed one, because a row is never repeated.
 */
public final class InputChanged extends RuntimeException {

  /** The next step for a sweep that has stopped for this reason. */
  public static final String REMEDY = "restore the file to resume, or use --fresh to start again";

  private static final long serialVersionUID = 1;

  /**
   * Makes one.
   *
   * @param reason one line that names the file
   */
  public InputChanged(String reason) {
    super(reason);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
