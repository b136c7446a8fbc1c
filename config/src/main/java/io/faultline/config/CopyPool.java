package io.faultline.config;

import java.util.Collections;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The copies of a class path that are as good as new, because no run has changed their static
 * fields. Using one again saves its static initializers and its compilation to machine code.
 */
final class CopyPool {

  private static final CopyPool OF_JVM =
      new CopyPool(Objects.requireNonNull(CopyPool.class.getClassLoader()));

  private final ClassLoader originals;

  /** No run uses it, so it shows what the static fields are at the start. */
  private final ClassCopies unused;

  private final Deque<ClassCopies> idle = new ConcurrentLinkedDeque<>();

  CopyPool(ClassLoader originals) {
    this.originals = originals;
    this.unused = new ClassCopies(originals);
  }

  /** That of the class path in use. */
  static CopyPool current() {
    return OwnClasses.loader() instanceof OwnClassLoader own ? own.copies : OF_JVM;
  }

  ClassCopies take() {
    ClassCopies copy = idle.poll();
    return copy == null ? new ClassCopies(originals) : copy;
  }

  /** Keeps a copy that nobody uses any more, unless it has changed. */
  void offer(ClassCopies copy) {
    try {
      // Reading a field may load further classes.
      for (int i = 0; i < copy.defined().size(); i++) {
        Class<?> used = copy.defined().get(i);
        if (!StaticState.isEqual(used, unused.loadClass(used.getName()))) {
          return;
        }
      }
      idle.push(copy);
    } catch (ClassNotFoundException | LinkageError unknown) {
      // The next run gets a new copy.
    }
  }

  /**
   * A static field that a program has set in its own class, which a copy would not have. Nothing
   * but Faultline can reach the classes of an {@link OwnClassLoader}.
   */
  Optional<String> fieldSetOutsideRuns(Class<?> original) {
    if (original.getClassLoader() instanceof OwnClassLoader) {
      return Optional.empty();
    }
    try {
      for (Class<?> each : StaticState.reached(original).orElse(Collections.singleton(original))) {
        if (each.getProtectionDomain().equals(original.getProtectionDomain())) {
          Optional<String> field = StaticState.difference(each, unused.loadClass(each.getName()));
          if (field.isPresent()) {
            return field;
          }
        }
      }
    } catch (ClassNotFoundException | LinkageError unusable) {
      // Loading the copy reports it.
    }
    return Optional.empty();
  }
}
