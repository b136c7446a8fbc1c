package io.faultline.app.resident;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commands the resident JVM declines. */
@EnabledOnOs(OS.LINUX)
class OwnProcessTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "mixed, false",
    "--events=/dev/null, false",
    "/dev/shm/a.conf, false",
    "--events=/dev/stdout, true",
    "/dev/fd/63, true",
    "/proc/self/fd/0, true",
    "processes.p.trace=-, true"
  })
  void aFileOfTheProcessNeedsThatProcess(String word, boolean needed) {
    assertThat(OwnProcess.isNeededBy(List.of("run", word))).isEqualTo(needed);
  }

  @Test
  void linksAreFollowed() throws IOException {
    Path file = Files.createSymbolicLink(directory.resolve("a"), Path.of("/dev/stdin"));
    Path parent = Files.createSymbolicLink(directory.resolve("b"), Path.of("/dev/fd"));
    assertThat(List.of(file, parent.resolve("999"))).allMatch(OwnProcess::isNeededFor);
  }

  @ParameterizedTest
  @CsvSource({
    "System.out.println(), false",
    "System.in.read(), true",
    "new ProcessBuilder().inheritIO(), true"
  })
  void aSourceFileIsExamined(String code, boolean needed) throws IOException {
    Path source = Files.writeString(directory.resolve("Mine.java"), code);
    assertThat(OwnProcess.isNeededBy(List.of("run", "-cp", source.toString()))).isEqualTo(needed);
  }

  @ParameterizedTest
  @CsvSource({"Printing, false", "Reading, true"})
  void theClassesOfAJarAreExamined(String name, boolean needed) throws IOException {
    try (ZipOutputStream jar =
            new ZipOutputStream(Files.newOutputStream(directory.resolve("a.jar")));
        InputStream code =
            OwnProcessTest.class.getResourceAsStream("OwnProcessTest$" + name + ".class")) {
      jar.putNextEntry(new ZipEntry("Mine.class"));
      Objects.requireNonNull(code).transferTo(jar);
    }
    assertThat(OwnProcess.isNeededBy(List.of("--class-path=" + directory + "/*")))
        .isEqualTo(needed);
  }

  static final class Printing {
    final Object stream = System.out;
  }

  static final class Reading {
    final Object stream = System.in;
  }
}
