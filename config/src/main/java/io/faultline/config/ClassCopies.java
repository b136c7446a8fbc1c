package io.faultline.config;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Loads a user's classes a second time, so that the copies have static fields of their own. */
final class ClassCopies extends ClassLoader {

  /** The libraries whose objects pass between a user's class and Faultline or a test. */
  private static final Pattern LIBRARIES =
      Pattern.compile(
          "(com\\.(typesafe|fasterxml)|org\\.(slf4j|apache|junit|assertj|opentest4j))\\..*");

  private final List<Class<?>> defined = new CopyOnWriteArrayList<>();

  ClassCopies(ClassLoader originals) {
    super(OwnClassLoader.NAME, originals);
  }

  /** Whether a class is the user's. All others are shared by the copies. */
  static boolean isCopied(Class<?> original) {
    return original.getClassLoader() instanceof OwnClassLoader
        || (!original.getModule().isNamed()
            && UserFrames.isOfUser(original.getName())
            && !LIBRARIES.matcher(original.getName()).matches());
  }

  /** The bytecode from which a class was defined. */
  static byte[] codeOf(Class<?> original) throws IOException {
    String name = original.getName();
    try (InputStream in =
        original.getClassLoader() instanceof OwnClassLoader own
            ? own.code(name)
            : original.getResourceAsStream("/" + OwnClassLoader.fileOf(name))) {
      if (in == null) {
        throw new IOException(name + " has no class file");
      }
      return in.readAllBytes();
    }
  }

  /** The copies so far. The list grows as more are loaded. */
  List<Class<?>> defined() {
    return defined;
  }

  /** The inherited method would leave a jar in the JVM's cache, where it outlives an edit. */
  @Override
  public @Nullable InputStream getResourceAsStream(String name) {
    return getParent().getResourceAsStream(name);
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    Class<?> original = getParent().loadClass(name);
    if (!isCopied(original)) {
      return original;
    }
    try {
      byte[] code = codeOf(original);
      Class<?> copy = defineClass(name, code, 0, code.length, original.getProtectionDomain());
      defined.add(copy);
      return copy;
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
