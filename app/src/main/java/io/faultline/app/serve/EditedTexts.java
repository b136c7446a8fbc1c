package io.faultline.app.serve;

import com.typesafe.config.ConfigValue;
import io.faultline.config.ExperimentReader;
import io.faultline.config.OwnClasses;
import io.faultline.config.UserClasses;
import io.faultline.config.hocon.HoconFile;
import io.faultline.config.hocon.InputLimits;
import io.faultline.config.hocon.Place;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The texts that visitors have edited in the page. They stay in memory, and the page sends one
 * again if the server has lost it.
 */
final class EditedTexts {

  /**
   * An experiment or a curve that is in no file.
   *
   * @param path where it would be saved, which is where its own paths start
   */
  record Text(String path, String text) {

    Text {
      Objects.requireNonNull(path);
      Objects.requireNonNull(text);
    }

    /** The same text always has the same source, so a link outlasts the server. */
    String source() {
      return PREFIX + DigestUtils.sha256Hex(text).substring(0, DIGITS) + ":" + path;
    }
  }

  private static final String PREFIX = "text:";
  private static final int DIGITS = 16;
  private static final int MOST_CHARACTERS = 8 * InputLimits.MOST_BYTES;
  private static final int MOST_TEXTS = 1000;

  /** The one that was used last comes last. */
  private final Map<String, Text> texts = new LinkedHashMap<>(16, 0.75f, true);

  static boolean isSource(String source) {
    return source.startsWith(PREFIX);
  }

  /** What a visitor has sent, with the line ends and the limits of a file in a served directory. */
  static Text admitted(Text sent, Folders folders) {
    if (sent.text.getBytes(StandardCharsets.UTF_8).length > InputLimits.MOST_BYTES) {
      throw tooLarge();
    }
    if (!sent.path.matches("([^\\p{Cntrl}]{0,400}/)?[^\\p{Cntrl}/.][^\\p{Cntrl}/]{0,150}")) {
      throw new Refusal(
          Refusal.WRONG, "the name of a text must be that of a file, such as my.conf");
    }
    Path path = Path.of(HoconFile.hasExtension(sent.path) ? sent.path : sent.path + ".conf");
    String placed = folders.placeFor(String.valueOf(path.getFileName()));
    if (sent.path.contains("/") && !placed.equals(path.toString())) {
      folders.path(String.valueOf(path.getParent()));
      placed = path.toString();
    }
    return new Text(placed, sent.text.replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n"));
  }

  static Refusal tooLarge() {
    return new Refusal(
        Refusal.TOO_LARGE,
        "an experiment may have at most %s MiB; to use a trace, set processes.NAME.trace"
            .formatted(InputLimits.MOST_BYTES >> 20));
  }

  /** Returns the source under which requests find it. */
  synchronized String keep(Text text) {
    String source = text.source();
    texts.put(source, text);
    while (texts.size() > MOST_TEXTS
        || texts.values().stream().mapToLong(each -> each.text.length()).sum() > MOST_CHARACTERS) {
      texts.remove(texts.keySet().iterator().next());
    }
    return source;
  }

  synchronized Text get(String source) {
    Text text = texts.get(source);
    if (text == null) {
      throw new Refusal(
          Refusal.GONE,
          "This edited text is kept only in the browser in which it was written. Download it there,"
              + " and open the file here.");
    }
    return text;
  }

  /** Reads a text as a served file is read. */
  static ExperimentReader reader(Text text, Folders folders) {
    return GuardedReading.reader(
        folders,
        guard ->
            withoutForeignCode(ExperimentReader.unsaved(Path.of(text.path), text.text, guard)));
  }

  /**
   * Reading an experiment initializes the classes that it names, so this comes first. Looking for a
   * class runs none of its code.
   */
  static ExperimentReader withoutForeignCode(ExperimentReader reader) {
    for (Map.Entry<String, ConfigValue> entry : reader.layered().entrySet()) {
      String key = entry.getKey().replace("\"", "");
      refuseIfForeign(key.replaceFirst("^parameters\\.(.*)\\.[^.]*$", "$1"), entry.getValue());
      refuseIfForeign(String.valueOf(entry.getValue().unwrapped()).strip(), entry.getValue());
    }
    return reader;
  }

  private static void refuseIfForeign(String name, ConfigValue place) {
    if (UserClasses.isName(name)
        && UserClasses.exists(name)
        && OwnClasses.fingerprint(name).isEmpty()) {
      throw new Refusal(
          Refusal.FORBIDDEN,
          "%sedited text cannot load the class %s; it may name only those that serve was given with --class-path"
              .formatted(Place.of(place.origin()).map(at -> at + ": ").orElse(""), name));
    }
  }
}
