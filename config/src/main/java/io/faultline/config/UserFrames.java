package io.faultline.config;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The stack of a thread that is in a user's code, from the innermost frame to the outermost. */
final class UserFrames {

  private static final Pattern PLATFORM =
      Pattern.compile("(java|javax|jdk|sun|com\\.sun|akka|scala)\\..*");
  private static final Pattern FAULTLINE =
      Pattern.compile(
          "io\\.faultline\\.(protocol|trace|device|config|actors|study|sweep|validation|admin|lab"
              + "|app|testkit)\\..*");

  private final List<StackTraceElement> stack;
  private final List<StackTraceElement> ofUser;

  private UserFrames(List<StackTraceElement> stack) {
    this.stack = stack;
    this.ofUser = stack.stream().filter(frame -> isOfUser(frame.getClassName())).toList();
  }

  /** Whether a class belongs to none of Faultline, Akka and the JDK. */
  static boolean isOfUser(String className) {
    return !PLATFORM.matcher(className).matches() && !FAULTLINE.matcher(className).matches();
  }

  /**
   * Returns nothing if all frames belong to Faultline, Akka or the JDK. The caller of a {@link
   * Watchdog}, such as a test, does not count.
   */
  static Optional<UserFrames> of(StackTraceElement[] stack) {
    UserFrames frames =
        new UserFrames(
            Arrays.stream(stack)
                .takeWhile(each -> !each.getClassName().equals(Watchdog.class.getName()))
                .filter(each -> !each.getClassName().contains("$$Lambda"))
                .toList());
    return frames.ofUser.isEmpty() ? Optional.empty() : Optional.of(frames);
  }

  private static boolean in(Pattern packages, StackTraceElement frame) {
    return packages.matcher(frame.getClassName()).matches();
  }

  StackTraceElement[] all() {
    return stack.toArray(StackTraceElement[]::new);
  }

  /** The user's method that was called from outside, such as {@code example.Doubling.window}. */
  String method() {
    return entry().getClassName() + "." + entry().getMethodName();
  }

  /** The innermost line in the package of that method. Frames further in belong to libraries. */
  String line() {
    StackTraceElement frame =
        ofUser.stream()
            .filter(each -> packageOf(each).equals(packageOf(entry())))
            .findFirst()
            .orElseThrow();
    return frame.getFileName() == null || frame.getLineNumber() <= 0
        ? frame.getClassName() + "." + frame.getMethodName()
        : frame.getFileName() + ":" + frame.getLineNumber();
  }

  /**
   * Whether a wait would be the user's own. It is not if the user's code has called Faultline, or
   * if it prints to a reader that takes its time, such as a pager.
   */
  boolean answersForWait() {
    return stack.subList(0, stack.indexOf(ofUser.get(0))).stream()
        .noneMatch(
            frame ->
                in(FAULTLINE, frame)
                    || frame.getClassName().equals("java.io.PrintStream")
                    || frame.getMethodName().startsWith("write"));
  }

  /** Whether a frame belongs to a class, to a superclass, or to a class nested in one of them. */
  boolean hasCodeOf(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return ofUser.stream()
            .anyMatch(frame -> (frame.getClassName() + "$").startsWith(type.getName() + "$"))
        || (parent != null && hasCodeOf(parent));
  }

  boolean isCalledByAkka() {
    return callers().limit(1).anyMatch(frame -> frame.getClassName().startsWith("akka."));
  }

  boolean isInNativeMethod() {
    return stack.get(0).isNativeMethod();
  }

  /** Whether Faultline has called the user's code, or has loaded it from the user's class path. */
  boolean isOfUserClass() {
    return ofUser.stream().anyMatch(frame -> OwnClassLoader.NAME.equals(frame.getClassLoaderName()))
        || callers().anyMatch(frame -> in(FAULTLINE, frame));
  }

  private Stream<StackTraceElement> callers() {
    return stack.stream().skip(stack.lastIndexOf(entry()) + 1);
  }

  private StackTraceElement entry() {
    return ofUser.get(ofUser.size() - 1);
  }

  private static String packageOf(StackTraceElement frame) {
    return frame.getClassName().substring(0, frame.getClassName().lastIndexOf('.') + 1);
  }
}
