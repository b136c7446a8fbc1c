package io.faultline.sweep.run;

import io.faultline.config.ConfigError;
import io.faultline.study.output.OwnerOnly;
import io.faultline.sweep.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * The key of a user who names none. All processes of that user on a host share it, so they form a
 * cluster that nobody else can enter.
 */
public final class UserKey {

  private static final String ELSEWHERE =
      "set XDG_CONFIG_HOME to a directory of your own, or pass --key FILE";

  private final Path file;

  private UserKey(Path configuration) {
    file = configuration.resolve("faultline").resolve("cluster.key");
  }

  /**
   * Finds its place by the XDG Base Directory Specification, which ignores a relative path.
   *
   * @throws ConfigError if the user has no home directory
   */
  public static UserKey in(Map<String, String> environment) {
    Path configuration = Path.of(environment.getOrDefault("XDG_CONFIG_HOME", ""));
    if (configuration.isAbsolute()) {
      return new UserKey(configuration);
    }
    String named = environment.getOrDefault("HOME", "");
    Path home = Path.of(named.isEmpty() ? System.getProperty("user.home", "") : named);
    if (!home.isAbsolute() || !Files.isDirectory(home)) {
      throw new ConfigError(
          "there is no home directory%s for the cluster's key; %s"
              .formatted(home.isAbsolute() ? " " + home : "", ELSEWHERE));
    }
    return new UserKey(home.resolve(".config"));
  }

  /**
   * Makes the key, unless it exists. Several processes may do so at once, and all get the same.
   *
   * @return whether this process made it
   * @throws ConfigError if it cannot
   */
  public boolean createIfAbsent() {
    try {
      checkOwner();
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
      Path directory = Objects.requireNonNull(file.getParent());
      OwnerOnly.createDirectories(directory);
      OwnerOnly.restrict(directory);
      return KeyFile.createIfAbsent(file);
    } catch (IOException e) {
      throw failure("cannot be created: " + KeyFile.why(e) + "; " + ELSEWHERE, e);
    } catch (ConfigError e) {
      throw failure(e.getMessage() + "; " + ELSEWHERE, e);
    }
  }

  /**
   * Permissions do not stop root. With the HOME of another user, as after {@code sudo -E}, it would
   * obey that user's key, or leave one there that the user cannot read.
   */
  private void checkOwner() throws IOException {
    Path existing = file;
    while (!Files.exists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    String owner = Files.getOwner(existing).getName();
    if ("root".equals(System.getProperty("user.name")) && !owner.equals("root")) {
      throw new ConfigError("is not for root, because " + existing + " belongs to " + owner);
    }
  }

  /**
   * Reads it.
   *
   * @throws ConfigError if it is unusable or not private
   */
  public ClusterKey read(Instant now) {
    try {
      return KeyFile.read(
          file, now, "delete it to get a new one, or copy the key of the cluster's first node");
    } catch (ConfigError e) {
      throw failure(String.valueOf(e.getMessage()), e);
    }
  }

  private ConfigError failure(String what, Exception cause) {
    return new ConfigError("the key " + file + " " + what, cause);
  }
}
