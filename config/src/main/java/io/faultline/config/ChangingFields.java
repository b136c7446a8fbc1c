package io.faultline.config;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the fields in which a user's code can remember something between two calls. */
public final class ChangingFields {

  private static final Set<Class<?>> VALUES =
      Set.of(
          Boolean.class,
          Byte.class,
          Character.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          String.class,
          Duration.class);

  private ChangingFields() {}

  /** The name of a field of an object that is not certain to be constant. */
  public static Optional<String> of(Object object) {
    return of(object, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  /**
   * The name of a static field that is a variable or a container, in a class or in the top-level
   * class around it.
   */
  public static Optional<String> staticOf(Class<?> type) {
    for (Class<?> owner : List.of(type, type.getNestHost())) {
      for (Field field : fields(owner, true)) {
        if (!field.isSynthetic() && (!isFinal(field) || isContainer(read(field, null)))) {
          return Optional.of(field.getDeclaringClass().getSimpleName() + "." + field.getName());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> of(Object object, Set<Object> seen) {
    return fields(object.getClass(), false).stream()
        .filter(field -> !isFinal(field) || !isConstant(read(field, object), seen))
        .map(Field::getName)
        .findFirst();
  }

  static boolean isValue(Object object) {
    return VALUES.contains(object.getClass());
  }

  private static boolean isConstant(@Nullable Object value, Set<Object> seen) {
    if (value == null || isValue(value) || !seen.add(value)) {
      return true;
    }
    return (value instanceof Enum<?> || isOpen(value.getClass())) && of(value, seen).isEmpty();
  }

  private static boolean isContainer(@Nullable Object value) {
    if (value == null) {
      return false;
    }
    String name = value.getClass().getName();
    if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
      return !name.startsWith("java.util.ImmutableCollections");
    }
    return value.getClass().isArray()
        || value instanceof Appendable
        || name.startsWith("java.util.concurrent.")
        || name.endsWith("Random");
  }

  /** The JDK does not show its fields. */
  private static boolean isOpen(Class<?> type) {
    return !type.isArray() && !type.getModule().isNamed();
  }

  static List<Field> fields(Class<?> type, boolean statics) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != null && isOpen(each); each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers()) == statics) {
          fields.add(field);
        }
      }
    }
    return fields;
  }

  private static boolean isFinal(Field field) {
    return Modifier.isFinal(field.getModifiers());
  }

  static @Nullable Object read(Field field, @Nullable Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }
}
