package io.faultline.actors.readahead;

import io.faultline.config.NearestName;
import io.faultline.config.OwnClasses;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The readahead heuristics that an experiment can name. */
public final class Heuristics {

  private record Named(String name, Supplier<ReadaheadHeuristic> heuristic) {}

  private static final List<Named> ALL =
      List.of(
          new Named("none", NoReadahead::new),
          new Named("fixed", FixedWindow::new),
          new Named("dickins-2012-10", () -> DickinsOctober2012.PLUS_ONE),
          new Named("dickins-2012-10-noplus", () -> DickinsOctober2012.NO_PLUS),
          new Named("dickins-2012-11", DickinsNovember2012::new),
          new Named("li-2012", LiMissCounter::new),
          new Named("khlebnikov-2012", KhlebnikovBalance::new),
          new Named("hits", () -> HitsHeuristic.BY_SLOTS),
          new Named("leap", LeapHeuristic::new));

  private static final List<String> NAMES = ALL.stream().map(Named::name).toList();

  private Heuristics() {}

  /** The names of the heuristics that come with Faultline, oldest idea first. */
  public static List<String> names() {
    return NAMES;
  }

  /**
   * The heuristic of a name, in its form for windows that lie around slots ({@link
   * ReadaheadHeuristic#byAddresses} gives the other).
   *
   * @param name one of {@link #names()}; or, if there is a dot in it, a public class that
   *     implements {@link ReadaheadHeuristic} and has a public constructor without parameters, of
   *     which each call makes an instance
   * @throws IllegalArgumentException if there is no such heuristic or it can't be made; says in one
   *     line why
   */
  public static ReadaheadHeuristic named(String name) {
    return isClassName(name) ? instanceOf(name) : builtIn(name).heuristic().get();
  }

  private static boolean isClassName(String name) {
    return name.indexOf('.') >= 0;
  }

  private static Named builtIn(String name) {
    for (Named named : ALL) {
      if (named.name().equals(name)) {
        return named;
      }
    }
    throw new IllegalArgumentException(
        "unknown heuristic "
            + name
            + ", did you mean "
            + NearestName.of(name, NAMES).orElseThrow()
            + "? The bundled heuristics are "
            + String.join(", ", NAMES)
            + "; you can also give a fully qualified class name");
  }

  private static ReadaheadHeuristic instanceOf(String className) {
    Class<?> found = load(className);
    if (!ReadaheadHeuristic.class.isAssignableFrom(found)) {
      throw unusable(className, "does not implement " + ReadaheadHeuristic.class.getName(), null);
    }
    try {
      return (ReadaheadHeuristic) found.getConstructor().newInstance();
    } catch (NoSuchMethodException e) {
      throw unusable(className, "has no public constructor without parameters", e);
    } catch (IllegalAccessException e) {
      throw unusable(className, "is not public", e);
    } catch (InstantiationException e) {
      throw unusable(className, "is abstract", e);
    } catch (InvocationTargetException e) {
      throw unusable(className, "cannot be instantiated: " + why(e), e);
    } catch (LinkageError e) {
      throw unusable(className, "cannot be instantiated: " + why(e), e);
    }
  }

  private static Class<?> load(String className) {
    try {
      return Class.forName(className, true, OwnClasses.loader());
    } catch (ClassNotFoundException e) {
      throw unusable(className, "is not on the class path", e);
    } catch (LinkageError e) {
      throw unusable(className, "cannot be loaded: " + why(e), e);
    }
  }

  private static IllegalArgumentException unusable(
      String className, String reason, @Nullable Throwable cause) {
    return new IllegalArgumentException("heuristic " + className + " " + reason, cause);
  }

  private static String why(Throwable thrown) {
    Throwable cause = thrown.getCause();
    String text = (cause == null ? thrown : cause).toString();
    return text.lines().findFirst().orElse(text);
  }
}
