package io.faultline.trace;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Finds a parsed capture by its checksum while it is in use, because a pipe can be read only once.
 */
public final class OpenCaptures {
  private static final Set<Capture> OPEN = Collections.newSetFromMap(new WeakHashMap<>());

  private OpenCaptures() {}

  /** Returns the checksum by which {@link #find} knows the capture from now on. */
  public static synchronized String remember(Capture capture) {
    OPEN.add(capture);
    return capture.sha256();
  }

  /** Captures with one checksum have the same content, so any of them will do. */
  public static synchronized Optional<Capture> find(String sha256) {
    return OPEN.stream().filter(each -> each.sha256().equals(sha256)).findAny();
  }
}
