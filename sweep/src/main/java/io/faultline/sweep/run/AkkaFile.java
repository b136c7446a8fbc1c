package io.faultline.sweep.run;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The user's file of settings for Akka.
 *
 * @param settings not yet resolved, because they may refer to Akka's own
 * @param missing the included files that do not exist, which HOCON skips without a word
 */
public record AkkaFile(Config settings, List<String> missing) {

  public static final AkkaFile NONE = new AkkaFile(ConfigFactory.empty(), List.of());

  /**
   * Reads one.
   *
   * @throws com.typesafe.config.ConfigException if it is missing or has a syntax error
   */
  public static AkkaFile read(Path file) {
    List<String> missing = new ArrayList<>();
    Config settings =
        ConfigFactory.parseFile(
            file.toFile(),
            ConfigParseOptions.defaults()
                .setAllowMissing(false)
                .setIncluder(new Watch(missing, null)));
    return new AkkaFile(settings, List.copyOf(missing));
  }

  private record Watch(List<String> missing, @Nullable ConfigIncluder usual)
      implements ConfigIncluder, ConfigIncluderFile {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return usual == null ? new Watch(missing, fallback) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      return noted(name, Objects.requireNonNull(usual).include(context, name));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      return noted(
          file.toString(), ConfigFactory.parseFileAnySyntax(file, context.parseOptions()).root());
    }

    private ConfigObject noted(String name, ConfigObject included) {
      if (included.isEmpty() && !isFile(included.origin().filename())) {
        missing.add(name);
      }
      return included;
    }

    private static boolean isFile(@Nullable String name) {
      return name != null && new File(name).exists();
    }
  }
}
