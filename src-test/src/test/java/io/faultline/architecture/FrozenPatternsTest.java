package io.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.app.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the programs in {@code released/clients} that need a newer JDK than the build does. */
class FrozenPatternsTest {

  private static final int JDK_WITH_PATTERNS = 21;
  private static final String NO_JDK =
      "record patterns need a JDK 21 or newer, beside this JDK or in /usr/lib/jvm";

  @Tag("integration")
  @Test
  void exhaustiveSwitchesAndRecordPatternsStillWork(@TempDir Path scratch) throws Exception {
    Optional<Path> jdk = jdkWithPatterns();
    assumeTrue(jdk.isPresent(), NO_JDK);
    List<String> command = new ArrayList<>(List.of(jdk.get().resolve("bin/java").toString()));
    command.addAll(Program.SHORT_LIVED);
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            FrozenClient.class.getName(),
            scratch.toString()));
    Path log = scratch.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
      assertThat(Files.readString(log))
          .contains(
              "checked 0fa7fcd7",
              "checked 50d9aec2",
              "checked 9dda3a17",
              "checked 8e2acd14",
              "checked 64f805b1");
    } finally {
      process.destroyForcibly();
    }
  }

  /** A contributor may have only JDK 17, but CI must not skip the test above. */
  @Tag("system")
  @Test
  void aJdkForRecordPatternsIsInstalled() throws IOException {
    assertThat(jdkWithPatterns()).as(NO_JDK).isPresent();
  }

  private static Optional<Path> jdkWithPatterns() throws IOException {
    Path own = Path.of(System.getProperty("java.home"));
    List<Path> homes = new ArrayList<>(List.of(own));
    for (Path directory : List.of(own.resolve(".."), Path.of("/usr/lib/jvm"))) {
      if (Files.isDirectory(directory)) {
        try (Stream<Path> entries = Files.list(directory)) {
          entries.sorted().forEach(homes::add);
        }
      }
    }
    for (Path home : homes) {
      Path release = home.resolve("release");
      if (Files.isExecutable(home.resolve("bin/javac")) && Files.isRegularFile(release)) {
        Matcher version =
            Pattern.compile("JAVA_VERSION=\"(\\d+)").matcher(Files.readString(release));
        if (version.find() && Integer.parseInt(version.group(1)) >= JDK_WITH_PATTERNS) {
          return Optional.of(home);
        }
      }
    }
    return Optional.empty();
  }
}
