package io.faultline.sweep;

/** What came of submitting a sweep. */
public sealed interface SubmitReply extends RemoteMessage {

  /**
   * It is being run, or has been.
   *
   * @param done how many of its points were recorded before
   * @param discardedName name of the sweep whose points were discarded; empty if none was
   * @param discardedPoints how many recorded points were discarded
   */
  record Accepted(int done, String discardedName, int discardedPoints) implements SubmitReply {}

  /**
   * The same sweep was begun by a version whose results may differ. It goes on if it is submitted
   * as that version did.
   *
   * @param id what it was called then
   */
  record BegunByAnother(String id, String version) implements SubmitReply {}

  /**
   * It is not.
   *
   * @param reason in one or two lines
   */
  record Refused(String reason) implements SubmitReply {}
}
