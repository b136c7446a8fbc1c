package io.faultline.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.output.Terminal;
import io.faultline.study.output.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The exit status, the output and the files of the commands in baseline/commands.txt. */
@Isolated
@Tag("integration")
class CommandBaselineTest {

  /** A longer file is stored as a digest. Its text is left in target/baseline. */
  private static final int MOST_CHARACTERS = 21_000;

  /** These hold the wall clock, or are not text. */
  private static final Pattern ONLY_NAMED =
      Pattern.compile("runs\\.jsonl|status\\.json|.*\\.(parquet|svg)");

  static Stream<Arguments> cases() throws IOException {
    return Files.readAllLines(Baseline.DIRECTORY.resolve("commands.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(": ", 2))
        .filter(parts -> parts[0].matches(System.getProperty("faultline.test.cases", ".*")))
        .map(parts -> Arguments.of(parts[0], parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void aCommandDoesWhatIsStored(String name, String commands, @TempDir Path out)
      throws IOException {
    String all = transcript(name, commands, out, CommandBaselineTest::typed);
    if (Baseline.UPDATE) {
      Files.writeString(stored(name), all);
    }
    Path current =
        Files.writeString(
            Files.createDirectories(Path.of("target/baseline")).resolve(name + ".txt"), all);
    assertThat(current)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(Files.readString(stored(name)));
  }

  static Path stored(String name) {
    return Baseline.DIRECTORY.resolve("commands/" + name + ".txt");
  }

  /** What a case prints and writes. The program gets the value of COLUMNS and the arguments. */
  static String transcript(
      String name, String commands, Path out, BiFunction<String, String[], Typed> program)
      throws IOException {
    StringBuilder all = new StringBuilder();
    for (String command : commands.split("; ", -1)) {
      Typed typed = program.apply(command.replaceFirst("\\D.*", ""), arguments(command, out));
      all.append(
          "$ %s\n%s[exit %s]\n".formatted(command, stable(typed.out(), out), typed.exitCode()));
      if (typed.exitCode() == 2) {
        all.append(stable(typed.err(), out));
      }
    }
    try (Stream<Path> files = Files.walk(out, 2)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!file.getFileName().toString().matches("journal.*|.*lock|.*\\.sha256")) {
          all.append("==> ")
              .append(out.relativize(file))
              .append('\n')
              .append(content(name, file, out));
        }
      }
    }
    return all.toString();
  }

  private static String[] arguments(String command, Path out) {
    return Arrays.stream(command.replaceFirst("^[0-9]+ ", "").split(" ", -1))
        .map(
            word ->
                word.replace("IN/", "RES/baseline/inputs/")
                    .replace("RES/", "src/test/resources/")
                    .replace("OUT/", out + "/"))
        .toArray(String[]::new);
  }

  private static Typed typed(String columns, String[] arguments) {
    System.setProperty(Terminal.COLUMNS, columns);
    try {
      return Typed.typed(arguments);
    } finally {
      System.clearProperty(Terminal.COLUMNS);
    }
  }

  private static String content(String name, Path file, Path out) throws IOException {
    if (ONLY_NAMED.matcher(file.getFileName().toString()).matches()) {
      return "";
    }
    String text = stable(Files.readString(file), out);
    if (text.length() <= MOST_CHARACTERS) {
      return text;
    }
    Files.writeString(
        Files.createDirectories(Path.of("target/baseline", name)).resolve(file.getFileName()),
        text);
    return Baseline.digest(text) + "\n";
  }

  @Test
  void aWideWallClockTimeDoesNotChangeTheRowsAboveIt(@TempDir Path out) {
    String narrow = " a  1\n\n median error     cells   24.6 %\n wall-clock time  2 runs  120 ms\n";
    String wide = " a  1\n\n median error     cells    24.6 %\n wall-clock time  2 runs  99.5 ms\n";
    assertThat(stable(wide, out)).isEqualTo(stable(narrow, out)).contains("24.6 %");
  }

  /** The wall-clock time can be the widest cell of its table, and then moves the others. */
  private static String withoutPadding(String text) {
    return Arrays.stream(text.split("\n\n", -1))
        .map(
            block ->
                block.contains("\n wall-clock time ") ? block.replaceAll(" {2,}", "  ") : block)
        .collect(Collectors.joining("\n\n"));
  }

  /** Leaves out what depends on the host, its fonts, the wall clock or the version. */
  private static String stable(String text, Path out) {
    return Baseline.rounded(withoutPadding(text))
        .replace("\r", "")
        .replace(out.toString(), "OUT")
        .replace(Path.of("").toAbsolutePath() + "/", "")
        .replaceAll("\"build\":\"[^\"]*\"", "\"build\":\"BUILD\"")
        .replace(Version.number(), "VERSION")
        .replaceAll(",\\p{XDigit}{64}(,\\p{XDigit}{64},)", ",SWEEP$1") // covers reference.conf
        .replaceAll("(?s)<svg.*?</svg>", "<svg/>")
        .replaceAll("(wall time|wall-clock time|\"wallNanos\" :) +[0-9].*(\n {4,}[^\" ].*)?", "$1")
        .replaceAll("\\([^(]*per\\s+second\\s+of\\s+wall\\s+time\\)", "(rate)");
  }
}
