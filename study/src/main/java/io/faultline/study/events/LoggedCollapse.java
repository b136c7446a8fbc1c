package io.faultline.study.events;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.actors.observe.Collapse;
import io.faultline.study.output.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Describes the event {@code collapse} of one task. */
final class LoggedCollapse {

  /** A collapse is worse than any lesser loss. Otherwise, the longer one is worse. */
  static final Comparator<LoggedCollapse> BY_SEVERITY =
      Comparator.comparing((LoggedCollapse each) -> each.collapse.collapsed())
          .thenComparingLong(each -> each.collapse.nanos());

  private static final int MOST_EPISODES = 8;

  private final String task;
  private final Collapse collapse;

  /**
   * Reads an event.
   *
   * @throws IllegalArgumentException if it has an unknown cause
   */
  LoggedCollapse(JsonNode event) {
    task = event.path("task").asText();
    List<Collapse.Episode> episodes = new ArrayList<>();
    for (JsonNode one : event.path("episodes")) {
      episodes.add(
          new Collapse.Episode(
              one.path("fromNanos").asLong(),
              one.path("toNanos").asLong(),
              Collapse.Cause.of(one.path("cause").asText()),
              one.path("misses").asLong(),
              one.path("missesAlone").asLong(),
              one.path("hitsSpentByOthers").asLong(),
              one.path("hiddenAdjacentMisses").asLong()));
    }
    List<Collapse.Rival> rivals = new ArrayList<>();
    for (JsonNode one : event.path("rivals")) {
      rivals.add(
          new Collapse.Rival(
              one.path("name").asText(),
              Collapse.Cause.of(one.path("cause").asText()),
              one.path("misses").asLong()));
    }
    collapse =
        new Collapse(
            event.path("misses").asLong(),
            event.path("missesAlone").asLong(),
            event.path("hiddenAdjacentMisses").asLong(),
            episodes,
            rivals);
  }

  /** The verdict, and all episodes or the first few. It ends with an empty line. */
  String text() {
    StringBuilder text =
        new StringBuilder(
            (collapse.collapsed()
                    ? "The readahead of %s collapsed for %s because %s %s.\n"
                    : "%s lost its readahead for %s because %s %s.\n")
                .formatted(
                    task,
                    Figures.duration(collapse.nanos()),
                    Collapse.subject(
                        collapse.culprits().stream().map(Collapse.Rival::name).toList()),
                    collapse.cause().predicate()));
    List<Collapse.Episode> episodes = collapse.episodes();
    int shown = Math.min(MOST_EPISODES, episodes.size());
    for (Collapse.Episode one : episodes.subList(0, shown)) {
      text.append(
          String.format(
              Locale.ROOT,
              "%10.3f to %.3f ms: %d misses instead of about %d alone. Other tasks hid %d of its"
                  + " adjacent misses and spent %d of its hits.%n",
              one.fromNanos() / 1e6,
              one.toNanos() / 1e6,
              one.misses(),
              one.missesAlone(),
              one.hiddenAdjacentMisses(),
              one.hitsSpentByOthers()));
    }
    if (shown < episodes.size()) {
      text.append("These are the first of %s episodes.\n".formatted(episodes.size()));
    }
    return text.append('\n').toString();
  }
}
