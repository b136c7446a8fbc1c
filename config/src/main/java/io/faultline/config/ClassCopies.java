package io.faultline.config;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;

/** Loads a user's classes a second time, so that the copies have static fields of their own. */
final class ClassCopies extends ClassLoader {

  /** The packages of the types through which Faultline calls a user's class. */
  private static final List<String> SHARED =
      List.of("io.faultline.actors.", "io.faultline.protocol.", "io.faultline.config.");

  private static final ClassValue<ClassCopies> LOADERS =
      new ClassValue<>() {
        @Override
        protected ClassCopies computeValue(Class<?> original) {
          return new ClassCopies(Objects.requireNonNull(original.getClassLoader()));
        }
      };

  private ClassCopies(ClassLoader originals) {
    super(OwnClassLoader.NAME, originals);
  }

  /** The one copy of a class. */
  static Class<?> of(Class<?> original) throws ClassNotFoundException {
    return LOADERS.get(original).loadClass(original.getName());
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    Class<?> original = getParent().loadClass(name);
    if (original.getModule().isNamed() || SHARED.stream().anyMatch(name::startsWith)) {
      return original;
    }
    try (InputStream in =
        getParent() instanceof OwnClassLoader own
            ? own.code(name)
            : getResourceAsStream(OwnClassLoader.fileOf(name))) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
