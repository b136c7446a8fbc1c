package io.faultline.config.hocon;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import com.typesafe.config.ConfigSyntax;
import io.faultline.config.ConfigError;
import io.faultline.trace.ColourCodes;
import io.faultline.trace.NotText;
import io.faultline.trace.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file in HOCON as people save it: in UTF-8 or UTF-16, with the line ends of any system. The
 * parser itself would read UTF-8 alone, and a whole file as one line where carriage returns end
 * them.
 */
public final class HoconFile implements ConfigParseable {

  private static final int CHUNK = 1 << 13;
  private static final int MOST_NESTED_INCLUDES = 50;

  private final Path path;
  private final Consumer<Path> included;
  private final BundledFiles bundled;
  private final ConfigParseOptions options;
  private final int depth;

  /**
   * A file, which need not be there yet.
   *
   * @param included is told which files it includes
   * @param bundled supplies the presets and profiles that it includes
   * @param options without a description, it is called by its path
   */
  public HoconFile(
      Path path, Consumer<Path> included, BundledFiles bundled, ConfigParseOptions options) {
    this(path, included, bundled, options, 0);
  }

  /** A file that is reached through {@code depth} includes. */
  HoconFile(
      Path path,
      Consumer<Path> included,
      BundledFiles bundled,
      ConfigParseOptions options,
      int depth) {
    if (depth > MOST_NESTED_INCLUDES) {
      throw new ConfigError(
          "%s: it includes itself, or includes are nested too deeply (at most %d levels)"
              .formatted(path.getFileName(), MOST_NESTED_INCLUDES));
    }
    this.depth = depth;
    this.path = path;
    this.included = included;
    this.bundled = bundled;
    this.options = options;
  }

  /**
   * What somebody typed as a path.
   *
   * @throws ConfigError if it is none
   */
  public static Path pathOf(String typed) {
    Path path;
    try {
      path = Path.of(typed);
    } catch (InvalidPathException e) {
      throw new ConfigError("there is no preset or file named " + typed, e);
    }
    if (typed.isBlank()) {
      throw new ConfigError("the name of the preset or file is empty");
    }
    return path;
  }

  /**
   * A file's text, with line feeds at the ends of its lines.
   *
   * @throws ConfigError if it cannot be read wholly
   */
  public static String text(Path file) {
    try {
      boolean large = Files.isRegularFile(file) && Files.size(file) > InputLimits.MOST_BYTES;
      StringBuilder text = new StringBuilder();
      try (Reader reader = TextFile.open(file)) {
        char[] chunk = new char[CHUNK];
        for (int read = reader.read(chunk); read >= 0; read = reader.read(chunk)) {
          text.append(chunk, 0, read);
          if (text.length() > (large ? ForeignFile.HEAD : InputLimits.MOST_BYTES)) {
            ForeignFile.refuseUnlessHocon(file, text.toString());
            throw tooLarge(file);
          }
        }
      }
      return text.toString().replaceAll("\r\n?", "\n");
    } catch (NoSuchFileException e) {
      throw new ConfigError("cannot read " + file + ": there is no such file", e);
    } catch (NotText e) {
      ForeignFile.refuseIfBinary(file);
      throw new ConfigError("cannot read " + file + ": " + e.getMessage(), e);
    } catch (ColourCodes e) {
      throw new ConfigError(file + " line " + e.line() + ": " + ColourCodes.WHAT, e);
    } catch (IOException e) {
      String why =
          Files.isDirectory(file)
              ? "it is a directory"
              : Files.isReadable(file) ? String.valueOf(e.getMessage()) : "permission denied";
      throw new ConfigError("cannot read " + file + ": " + why, e);
    }
  }

  private static ConfigError tooLarge(Path file) {
    return new ConfigError(
        file
            + ": exceeds the limit of "
            + InputLimits.MOST_BYTES / (1 << 20)
            + " MiB for an experiment; to use a trace, set processes.NAME.trace");
  }

  /**
   * Parses it without making substitutions.
   *
   * @throws ConfigError if it cannot be read wholly
   * @throws com.typesafe.config.ConfigException if it has a syntax error
   */
  @Override
  public ConfigObject parse(ConfigParseOptions changed) {
    return parse(text(path), changed);
  }

  /** The same for a text that stands in the file's place. */
  public ConfigObject parse(String text, ConfigParseOptions changed) {
    InputLimits.checkText(path.toString(), text);
    @Nullable ConfigSyntax stated = changed.getSyntax();
    String hocon = SysctlFilter.filter(path, text).hocon();
    try {
      return ConfigFactory.parseString(
              hocon,
              changed
                  .setSyntax(stated == null ? syntax() : stated)
                  .setOriginDescription(path.toString())
                  .setIncluder(new StrictIncluder(included, bundled, path, depth + 1)))
          .root();
    } catch (ConfigException.Parse | ConfigException.BadPath | ConfigException.WrongType e) {
      ForeignFile.refuseUnlessHocon(path, text);
      SyntaxSlip.explain(path.toString(), hocon, e);
      throw e;
    }
  }

  /** Whether a name ends in {@code .conf}, in any letter case. */
  public static boolean hasExtension(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".conf");
  }

  private ConfigSyntax syntax() {
    String name = path.toString();
    return name.endsWith(".properties")
        ? ConfigSyntax.PROPERTIES
        : name.endsWith(".json") ? ConfigSyntax.JSON : ConfigSyntax.CONF;
  }

  @Override
  public ConfigOrigin origin() {
    return ConfigOriginFactory.newFile(path.toString());
  }

  @Override
  public ConfigParseOptions options() {
    return options;
  }
}
