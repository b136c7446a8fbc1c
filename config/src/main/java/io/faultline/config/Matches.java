package io.faultline.config;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Which object each one was last compared with. It offers no iteration, whose order would vary. */
final class Matches {

  private final IdentityHashMap<Object, Object> partners = new IdentityHashMap<>();

  /** Records a pair, and returns the earlier partner of the first object. */
  @Nullable Object put(Object one, Object other) {
    return partners.put(one, other);
  }
}
