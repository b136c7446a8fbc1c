package io.faultline.config.hocon;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import com.typesafe.config.ConfigSyntax;
import io.faultline.config.ConfigError;
import io.faultline.trace.Pipes;
import java.io.File;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Includes files and resources, which must be there: HOCON passes over a missing one in silence,
 * and an experiment that was read in part is not the user's. Nothing is fetched from elsewhere.
 */
public final class StrictIncluder
    implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderClasspath, ConfigIncluderURL {

  private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");

  private final Consumer<Path> files;
  private final BundledFiles bundled;
  private final @Nullable Path from;
  private final int depth;
  private final @Nullable ConfigIncluder standard;

  /** One for a text that is no file's. */
  public StrictIncluder(BundledFiles bundled) {
    this(file -> {}, bundled, null, 1, null);
  }

  /**
   * One for a file.
   *
   * @param files is told of each file before it is looked for
   * @param from the file, beside which others are looked for first
   * @param depth the number of includes through which those others are reached
   */
  StrictIncluder(Consumer<Path> files, BundledFiles bundled, Path from, int depth) {
    this(files, bundled, from, depth, null);
  }

  private StrictIncluder(
      Consumer<Path> files,
      BundledFiles bundled,
      @Nullable Path from,
      int depth,
      @Nullable ConfigIncluder standard) {
    this.files = files;
    this.bundled = bundled;
    this.from = from;
    this.depth = depth;
    this.standard = standard;
  }

  @Override
  public ConfigIncluder withFallback(ConfigIncluder fallback) {
    return fallback == this ? this : new StrictIncluder(files, bundled, from, depth, fallback);
  }

  @Override
  public ConfigObject include(ConfigIncludeContext context, String what) {
    if (what.matches("[a-zA-Z]{2,}:.*")) {
      throw refused(what);
    }
    if (from != null && EXTENSIONS.stream().noneMatch(what::endsWith)) {
      Optional<Path> found = onlyCandidate(from.resolveSibling(HoconFile.pathOf(what)));
      if (found.isPresent()) {
        return includeFile(context, new File(what));
      }
    }
    return standard().include(new Required(context, files, bundled, from, depth), what);
  }

  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File what) {
    Path file = from == null ? what.toPath() : from.resolveSibling(what.toPath());
    ConfigParseOptions options = context.parseOptions();
    files.accept(file);
    Pipes.announce(file);
    // the standard includer would add the extensions too, and read the files unannounced
    Optional<Path> found = onlyCandidate(file);
    return found.isPresent()
        ? new HoconFile(found.get(), files, bundled, options, depth).parse(options)
        : ((ConfigIncluderFile) standard())
            .includeFile(new Required(context, files, bundled, from, depth), file.toFile());
  }

  /** The file that an include means, which may leave out the extension. */
  private Optional<Path> onlyCandidate(Path file) {
    List<Path> named = new ArrayList<>(List.of(file));
    if (EXTENSIONS.stream().noneMatch(file.toString()::endsWith)) {
      EXTENSIONS.forEach(extension -> named.add(Path.of(file + extension)));
    }
    named.forEach(files);
    if (named.size() > 1) {
      named.removeIf(Files::isDirectory);
    }
    named.removeIf(each -> !Files.exists(each));
    if (named.size() > 1) {
      throw new ConfigError(
          "%san include could mean %s or %s; write the extension, or rename a file that has none"
              .formatted(from == null ? "" : from + ": ", named.get(0), named.get(1)));
    }
    return named.stream().findFirst();
  }

  @Override
  public ConfigObject includeResources(ConfigIncludeContext context, String what) {
    return Resource.of(what, bundled, context.parseOptions())
        .map(resource -> resource.parse(resource.options()))
        .orElseGet(
            () ->
                ((ConfigIncluderClasspath) standard())
                    .includeResources(new Required(context, files, bundled, from, depth), what));
  }

  @Override
  public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
    throw refused(what.toString());
  }

  private ConfigIncluder standard() {
    if (standard == null) {
      throw new IllegalStateException("the parser gives its own includer as the fallback");
    }
    return standard;
  }

  private static ConfigError refused(String what) {
    return new ConfigError(
        "cannot include " + what + ": an experiment can include only files and bundled resources");
  }

  /** A bundled file, which messages call by the last part of its path. */
  private record Resource(
      String name, String text, BundledFiles bundled, ConfigParseOptions options)
      implements ConfigParseable {

    static Optional<ConfigParseable> of(
        String path, BundledFiles bundled, ConfigParseOptions options) {
      String name = path.substring(path.lastIndexOf('/') + 1);
      return bundled.included(path).map(text -> new Resource(name, text, bundled, options));
    }

    @Override
    public ConfigObject parse(ConfigParseOptions changed) {
      return ConfigFactory.parseString(
              text,
              changed
                  .setSyntax(ConfigSyntax.CONF)
                  .setOriginDescription(name)
                  .setIncluder(new StrictIncluder(bundled)))
          .root();
    }

    @Override
    public ConfigOrigin origin() {
      return ConfigOriginFactory.newSimple(name);
    }
  }

  private record Required(
      ConfigIncludeContext context,
      Consumer<Path> files,
      BundledFiles bundled,
      @Nullable Path from,
      int depth)
      implements ConfigIncludeContext {
    @Override
    public @Nullable ConfigParseable relativeTo(String filename) {
      if (from != null) {
        Path file = from.resolveSibling(HoconFile.pathOf(filename));
        files.accept(file);
        Pipes.announce(file);
        if (Files.exists(file)) {
          return new HoconFile(file, files, bundled, parseOptions(), depth);
        }
      }
      return Resource.of(filename.replaceFirst("^/", ""), bundled, parseOptions())
          .orElseGet(() -> context.relativeTo(filename)); // another resource of the class path
    }

    @Override
    public ConfigParseOptions parseOptions() {
      return context.parseOptions().setAllowMissing(false);
    }

    @Override
    public ConfigIncludeContext setParseOptions(ConfigParseOptions options) {
      return new Required(context.setParseOptions(options), files, bundled, from, depth);
    }
  }
}
