package io.faultline.config;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The calls of users' classes that a {@link Watchdog} has given up and that have not returned
 * since. Each occupies a thread that Java cannot end, so its class is not run again meanwhile. A
 * class that is loaded anew is another class.
 */
public final class StuckCalls {

  /**
   * A call.
   *
   * @param classes the selected class that made it, or all that may have
   * @param inRun false if it happened while the objects for a run were created
   */
  private record Call(
      Watchdog.Stall stall, List<Class<?>> classes, List<ClassParameter> values, boolean inRun) {

    boolean hasValuesOf(Experiment experiment) {
      return values.equals(valuesOf(classes, experiment.parameters()));
    }

    String describe() {
      return stall.getMessage() + ", and " + stall.thread();
    }
  }

  /** One bad value of a parameter does not cost the runs of the others, but a second one does. */
  private static final int VALUES_THAT_STOP_A_CLASS = 2;

  private static final List<Call> CALLS = new CopyOnWriteArrayList<>();
  private static final AtomicReference<Consumer<String>> REPORT = new AtomicReference<>(line -> {});

  private StuckCalls() {}

  /** Sets who is told of each thread that is left behind. By default, nobody is. */
  public static void reportTo(Consumer<String> report) {
    REPORT.set(report);
  }

  /** Notes the call at which a run has been given up. */
  public static void add(Watchdog.Stall stall, Experiment experiment) {
    add(stall, loaded(experiment.userClasses()), experiment.parameters(), true);
  }

  private static void add(
      Watchdog.Stall stall, List<Class<?>> selected, List<ClassParameter> values, boolean inRun) {
    List<Class<?>> onStack = selected.stream().filter(stall::isIn).toList();
    List<Class<?>> classes = onStack.isEmpty() ? selected : onStack;
    // An interface stands for whatever object a test has given.
    if (classes.isEmpty() || classes.stream().anyMatch(Class::isInterface) || !stall.lasts()) {
      return;
    }
    Call call = new Call(stall, classes, valuesOf(classes, values), inRun);
    CALLS.add(call);
    stall.awaitInterrupt();
    if (stall.lasts()) {
      Objects.requireNonNull(REPORT.get()).accept(call.describe());
    }
  }

  /** Why an experiment must not be run; empty if it may. */
  public static Optional<String> refusal(Experiment experiment) {
    List<Call> calls = callsOf(experiment.userClasses()).filter(Call::inRun).toList();
    boolean forAllValues =
        calls.stream().map(Call::values).distinct().count() >= VALUES_THAT_STOP_A_CLASS;
    return calls.stream()
        .filter(call -> forAllValues || call.hasValuesOf(experiment))
        .findFirst()
        .map(StuckCalls::refusal);
  }

  private static String refusal(Call call) {
    return "not run, because earlier "
        + call.describe()
        + ". To get this run, correct the class or leave out the setting with which it was stuck,"
        + " and start Faultline again (a sweep with --fresh)";
  }

  /**
   * Watches the creation of objects of these classes, as {@link Watchdog#creating} does.
   *
   * @throws ConfigError if a call does not return, or if an earlier one still has not
   */
  public static <T> T creating(List<String> classNames, Supplier<T> work) {
    Optional<Call> earlier = callsOf(classNames).filter(call -> !call.inRun()).findFirst();
    if (earlier.isPresent()) {
      throw new ConfigError(refusal(earlier.get()));
    }
    return Watchdog.creating(work, stall -> add(stall, loaded(classNames), List.of(), false));
  }

  /** Whether the message of a failure is about a call that still occupies a thread. */
  public static boolean explain(String failure) {
    return lasting().anyMatch(call -> failure.contains(call.stall().problem()));
  }

  private static Stream<Call> callsOf(List<String> classNames) {
    return lasting().filter(call -> loaded(classNames).containsAll(call.classes()));
  }

  private static Stream<Call> lasting() {
    CALLS.removeIf(call -> !call.stall().lasts());
    return CALLS.stream();
  }

  private static List<Class<?>> loaded(List<String> classNames) {
    return classNames.stream().flatMap(name -> UserClasses.find(name).stream()).toList();
  }

  private static List<ClassParameter> valuesOf(List<Class<?>> classes, List<ClassParameter> all) {
    List<String> names = classes.stream().map(Class::getName).toList();
    return all.stream().filter(value -> names.contains(value.className())).toList();
  }
}
