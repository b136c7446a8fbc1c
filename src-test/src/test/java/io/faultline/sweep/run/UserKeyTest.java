package io.faultline.sweep.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ConfigError;
import io.faultline.sweep.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class UserKeyTest {

  @TempDir private Path home;

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private UserKey inHome() {
    return UserKey.in(Map.of("HOME", home.toString(), "XDG_CONFIG_HOME", "relative/so/ignored"));
  }

  @Test
  void processesThatStartTogetherGetOnePrivateKey() throws Exception {
    Callable<ClusterKey> start =
        () -> {
          UserKey own = inHome();
          own.createIfAbsent();
          return own.read(Instant.now());
        };
    ExecutorService threads = Executors.newFixedThreadPool(2);
    List<Future<ClusterKey>> keys = threads.invokeAll(List.of(start, start));
    threads.shutdown();

    Path directory = home.resolve(".config/faultline");
    assertThat(keys.get(0).get().expiry().certificate())
        .isEqualTo(keys.get(1).get().expiry().certificate());
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(directory.resolve("cluster.key"));
    }
    assertThat(mode(directory)).isEqualTo("rwx------");
    assertThat(mode(directory.resolve("cluster.key"))).isEqualTo("rw-------");
    assertThat(inHome().createIfAbsent()).isFalse();
  }

  @Test
  void aConfigurationDirectoryNeedsNoHomeAndKeepsItsMode() throws IOException {
    Path directory = Files.createDirectory(home.resolve("faultline"));
    for (Path each : List.of(home, directory)) {
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxrwxr-x"));
    }
    UserKey own = UserKey.in(Map.of("HOME", "/nonexistent", "XDG_CONFIG_HOME", home.toString()));

    assertThat(own.createIfAbsent()).isTrue();
    assertThat(own.read(Instant.now()).file()).isEqualTo(directory.resolve("cluster.key"));
    assertThat(mode(directory)).isEqualTo("rwx------");
    assertThat(mode(home)).isEqualTo("rwxrwxr-x");
  }

  @Test
  void aUserWithoutAHomeLearnsWhatToDo() {
    Path absent = home.resolve("absent");

    assertThatThrownBy(() -> UserKey.in(Map.of("HOME", absent.toString())))
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll("no home directory " + absent, "XDG_CONFIG_HOME", "--key FILE");
    assertThat(absent).doesNotExist();
  }

  @Test
  void aPlaceThatCannotHoldTheKeyIsNamed() throws IOException {
    Files.writeString(home.resolve(".config"), "a file");

    assertThatThrownBy(() -> inHome().createIfAbsent())
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll(home + "/.config/faultline/cluster.key cannot be", "--key FILE");
  }

  @Test
  void aDirectoryInPlaceOfTheKeyIsToBeDeleted() throws IOException {
    Path file = Files.createDirectories(home.resolve(".config/faultline/cluster.key"));

    assertThatThrownBy(() -> inHome().read(Instant.now()))
        .hasMessageContainingAll(file.toString(), "delete it to get a new one");
  }

  @Test
  void aDamagedKeyIsNamedAndKept() throws IOException {
    Path directory = Files.createDirectories(home.resolve(".config/faultline"));
    Path file = Files.writeString(directory.resolve("cluster.key"), "half");

    assertThat(inHome().createIfAbsent()).isFalse();
    assertThatThrownBy(() -> inHome().read(Instant.now()))
        .hasMessageContainingAll(file + " is incomplete", "delete it to get a new one");
    assertThat(file).hasContent("half");
  }
}
