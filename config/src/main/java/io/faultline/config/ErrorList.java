package io.faultline.config;

import io.faultline.config.hocon.InputLimits;
import io.faultline.config.hocon.Mistake;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The message for all errors of an experiment, with one line for each. */
public final class ErrorList {

  private static final int MOST_SHOWN = 20;

  private ErrorList() {}

  /**
   * Lists the mistakes.
   *
   * @param first what stopped the readers, and is the whole message if there is no other mistake
   * @param complete whether there can be no further mistakes
   * @param cause replaces a message with one that names its likely cause
   */
  static ConfigError of(
      ConfigError first, List<Mistake> mistakes, boolean complete, UnaryOperator<String> cause) {
    Map<String, String> byCause = new LinkedHashMap<>();
    String firstMessage = String.valueOf(first.getMessage());
    if (!complete
        && firstMessage.endsWith(InputLimits.USE_FEWER)
        && mistakes.stream()
            .limit(MOST_SHOWN)
            .noneMatch(each -> each.message().get().endsWith(InputLimits.USE_FEWER))) {
      byCause.put(firstMessage, firstMessage); // A part of the experiment can be within the limit.
    }
    Iterator<Mistake> rest = mistakes.iterator();
    int left = mistakes.size();
    for (; rest.hasNext() && byCause.size() < MOST_SHOWN; left--) {
      String message = cause.apply(rest.next().message().get());
      byCause.putIfAbsent(message.split(LikelyMistake.IF_NEW, 2)[0], message);
    }
    if (byCause.size() <= 1) {
      String best =
          mistakes.size() == 1 && mistakes.get(0).isOverlookedBy(firstMessage)
              ? mistakes.get(0).message().get()
              : cause.apply(firstMessage);
      return best.equals(firstMessage) ? first : new ConfigError(best, first);
    }
    List<String> lines = new ArrayList<>();
    byCause.values().forEach(message -> lines.add(message.replace("\n", "; ")));
    if (left > 0) {
      lines.add(
          (complete ? "" : "At least ")
              + left
              + (left == 1 ? " more error is" : " more errors are")
              + " not shown.");
    } else if (!complete) {
      lines.add("The check stopped early, so there may be more errors.");
    }
    return new ConfigError(String.join("\n", lines), first);
  }

  /** An error's message in which each line that has a prefix starts with another one instead. */
  public static String relabeled(String message, String prefix, String other) {
    return message
        .lines()
        .map(line -> line.startsWith(prefix) ? other + line.substring(prefix.length()) : line)
        .collect(Collectors.joining("\n"));
  }
}
