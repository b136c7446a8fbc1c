package io.faultline.actors.machine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The positions of named things in a list. */
final class Indexes {

  private final Map<String, Integer> byName = new HashMap<>();

  <T> Indexes(List<T> things, Function<T, String> name) {
    for (int i = 0; i < things.size(); i++) {
      byName.putIfAbsent(name.apply(things.get(i)), i);
    }
  }

  /**
   * Returns the position of a name.
   *
   * @throws IllegalArgumentException if nothing has that name
   */
  int of(String name) {
    Integer index = byName.get(name);
    if (index == null) {
      throw new IllegalArgumentException("nothing is named " + name);
    }
    return index;
  }
}
