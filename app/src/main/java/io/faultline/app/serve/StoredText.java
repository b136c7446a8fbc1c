package io.faultline.app.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import java.util.regex.Pattern;

/** HOCON from a curve or a file of results, which is parsed without the guard on included files. */
final class StoredText {
  private static final Pattern INCLUDE = Pattern.compile("include(?![a-z])");

  private StoredText() {}

  /** Refuses a text that could include a file. JSON cannot, even if it has that word. */
  static String checked(String text) {
    if (INCLUDE.matcher(text).find() && !isJson(text)) {
      throw new Refusal(
          Refusal.FORBIDDEN,
          "the settings of a curve or of saved results may not include other files");
    }
    return text;
  }

  /** The same for a setting. */
  static String checked(String key, String value) {
    return checked(key) + "=" + checked(value);
  }

  /** The same for every text in a tree. */
  static void checkAll(JsonNode stored) {
    if (stored.isTextual()) {
      checked(stored.asText());
    }
    stored.forEach(StoredText::checkAll);
  }

  private static boolean isJson(String text) {
    try {
      return ConfigFactory.parseString(
                  "{\"it\":" + text + "}",
                  ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON))
              .root()
              .size()
          == 1;
    } catch (ConfigException other) {
      return false;
    }
  }
}
