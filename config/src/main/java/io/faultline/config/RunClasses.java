package io.faultline.config;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The user classes of one run. A class that can have static state is a copy that no other run uses
 * meanwhile, and its static fields begin as its initializers leave them. So no result depends on
 * which runs came before.
 */
public final class RunClasses {

  private final List<ClassParameter> parameters;
  private final ClassLoader originals;
  private final CopyPool pool;
  private @Nullable ClassCopies copies;
  private @Nullable RunClasses apart;

  /** For a run of an experiment. Nothing is loaded yet. */
  public RunClasses(Experiment experiment) {
    this(experiment.parameters());
  }

  RunClasses(List<ClassParameter> parameters) {
    this(parameters, OwnClasses.loader(), CopyPool.current());
  }

  private RunClasses(List<ClassParameter> parameters, ClassLoader originals, CopyPool pool) {
    this.parameters = parameters;
    this.originals = originals;
    this.pool = pool;
  }

  /**
   * A new instance with the experiment's parameters.
   *
   * @param key the key that selects the class, such as {@code readahead.algorithm}
   * @param kind what messages call the class, such as {@code heuristic}
   * @throws ConfigError if the class is missing or cannot be used; one line says why
   */
  public <T> T create(String key, String kind, String className, Class<T> type) {
    try {
      return UserClasses.create(this, kind, className, type);
    } catch (IllegalArgumentException e) {
      throw new ConfigError(key + ": " + e.getMessage(), e);
    }
  }

  /** Classes for the same run that do not even share static fields with these. */
  public synchronized RunClasses apart() {
    if (apart == null) {
      apart = new RunClasses(parameters, originals, pool);
    }
    return apart;
  }

  /**
   * Lets later runs use the copies that are unchanged. None of the instances may be called after
   * this, so it is not for a run that has failed, whose call may be stuck.
   */
  public synchronized void release() {
    if (copies != null) {
      pool.offer(copies);
      copies = null;
    }
    if (apart != null) {
      apart.release();
    }
  }

  List<ClassParameter> parameters() {
    return parameters;
  }

  /** Loads and initializes a class. */
  Class<?> load(String className) throws ClassNotFoundException {
    Class<?> original = Class.forName(className, false, originals);
    if (!StaticState.isPossible(original)) {
      return Class.forName(className, true, originals);
    }
    Class<?> copy = Class.forName(className, true, copies());
    Optional<String> field = pool.fieldSetOutsideRuns(original);
    if (field.isPresent()) {
      throw new ConfigError(
          ("the static field %s was changed outside a run, but each run starts with a new copy of"
                  + " %s; pass the value as a parameter of the class")
              .formatted(field.get(), className));
    }
    return copy;
  }

  private synchronized ClassCopies copies() {
    if (copies == null) {
      copies = pool.take();
    }
    return copies;
  }
}
