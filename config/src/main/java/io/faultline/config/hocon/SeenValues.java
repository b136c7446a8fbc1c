package io.faultline.config.hocon;

import com.typesafe.config.ConfigValue;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Values by identity. They cannot be listed, because their order would differ between runs. */
final class SeenValues {

  private final Set<ConfigValue> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Returns whether the value is new. */
  boolean add(ConfigValue value) {
    return seen.add(value);
  }
}
