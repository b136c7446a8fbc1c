package io.faultline.app.serve;

/** A request that is not served, with the status of HTTP and the reason in a line. */
final class Refusal extends RuntimeException {

  static final int WRONG = 400;
  static final int NO_TOKEN = 401;
  static final int FORBIDDEN = 403;
  static final int UNKNOWN = 404;
  static final int TOO_SLOW = 408;
  static final int GONE = 410;
  static final int NO_LENGTH = 411;
  static final int TOO_LARGE = 413;
  static final int WRONG_TYPE = 415;
  static final int TOO_MANY = 429;

  final int status;

  Refusal(int status, String reason) {
    super(reason);
    this.status = status;
  }
}
