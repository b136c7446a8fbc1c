package io.faultline.app.serve;

import akka.http.javadsl.model.HttpEntity;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.admin.advise.GoalChoice;
import io.faultline.study.output.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The body of a question. Every key may be missing.
 *
 * @param source as in the catalogue; without it, the workload is assumed from the files
 */
record Posted(
    @Nullable String source,
    @Nullable String goal,
    @Nullable String process,
    @Nullable String maxPressure,
    @Nullable List<@Nullable Text> files) {

  /** A pasted text. Its name counts as that of a file does: it names a unit, and orders sysctls. */
  record Text(@Nullable String name, @Nullable String text) {}

  static final int MOST_FILES = 32;

  private static final ObjectMapper JSON =
      Json.STRICT
          .copy()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

  /** Throws a {@link Refusal} if it is no question. */
  static Posted read(HttpEntity body) {
    return read(body, Posted.class, "source, goal, process, maxPressure and files");
  }

  /** The same for the body of any request. */
  static <T> T read(HttpEntity body, Class<T> type, String keys) {
    if (!(body instanceof HttpEntity.Strict whole)) {
      throw new Refusal(Refusal.TOO_SLOW, "the request body did not arrive in time");
    }
    T posted;
    try {
      posted = JSON.readValue(whole.getData().toArray(), type);
    } catch (IOException e) {
      posted = null;
    }
    if (posted == null) {
      throw new Refusal(
          Refusal.WRONG,
          "the body must be a JSON object with the keys " + keys + ", each at most once");
    }
    return posted;
  }

  GoalChoice aim() {
    return GoalChoice.of(goal, process, maxPressure);
  }

  /** The texts by their names, which are never opened. */
  Map<Path, String> texts() {
    List<@Nullable Text> all = Objects.requireNonNullElse(files, List.of());
    if (all.size() > MOST_FILES) {
      throw new Refusal(
          Refusal.TOO_LARGE, "a question may have at most " + MOST_FILES + " pasted files");
    }
    Map<Path, String> texts = new LinkedHashMap<>();
    for (Text each : all) {
      if (each == null || each.name == null || each.text == null) {
        throw new Refusal(Refusal.WRONG, "each pasted file needs a name and a text");
      }
      if (!each.name.matches("[\\w-][\\w@.:+-]{0,99}")) {
        throw new Refusal(
            Refusal.WRONG,
            "the name of a pasted file must be a word of at most 100 letters, digits and the"
                + " characters _-@.:+, such as db.service");
      }
      if (texts.put(Path.of(each.name), each.text) != null) {
        throw new Refusal(
            Refusal.WRONG, "two pasted files are named " + each.name + "; rename one");
      }
    }
    return texts;
  }
}
