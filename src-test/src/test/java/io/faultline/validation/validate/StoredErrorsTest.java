package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each known error has a test, and the manual shows its cause. {@code -Dfaultline.test.update=true}
 * rewrites that table.
 */
@Tag("integration")
class StoredErrorsTest {
  private static final Path PAGE = Path.of("../docs/evidence.md");
  private static final Pattern OPENS_A_CHECK =
      Pattern.compile("\n +try \\(KnownErrors \\w+ = KnownErrors\\.of\\(\"([^\"]+)\"\\)");
  private static final String HEAD =
      """
      | Subsystem | Cause (model-labelled) | Case | Metric | Recorded | Emulated |
      |---|---|---|---|---:|---:|
      """;

  /** A test that opens a check fails unless it compares all of that check's rows. */
  @Test
  void oneTestOpensTheCheckOfEachRow() throws IOException {
    List<String> opened = new ArrayList<>();
    for (Path source : files("src/test/java", "Test.java")) {
      OPENS_A_CHECK
          .matcher(Files.readString(source))
          .results()
          .forEach(match -> opened.add(match.group(1)));
    }

    assertThat(opened)
        .as("the checks that tests open")
        .doesNotHaveDuplicates()
        .containsAll(KnownError.read(KnownError.TABLE).stream().map(KnownError::check).toList());
  }

  @Test
  void thePageShowsTheLargestErrorOfEachCause() throws IOException {
    Matcher shown =
        Pattern.compile(Pattern.quote(HEAD) + "(\\|.*\n)*").matcher(Files.readString(PAGE));
    assertThat(shown.find()).as("%s has the table of known errors", PAGE).isTrue();
    String table =
        HEAD
            + rows(
                KnownError.read(KnownError.TABLE).stream()
                    .sorted(Comparator.comparing(KnownError::page)));
    if (Baseline.UPDATE) {
      Files.writeString(PAGE, shown.replaceFirst(Matcher.quoteReplacement(table)));
    } else {
      assertThat(shown.group())
          .as("%s; -Dfaultline.test.update=true rewrites it", PAGE)
          .isEqualTo(table);
    }
  }

  private static String rows(Stream<KnownError> errors) {
    Map<String, KnownError> largest = new LinkedHashMap<>();
    errors.forEach(
        error ->
            largest.merge(
                error.page() + error.cause(),
                error,
                BinaryOperator.maxBy(Comparator.comparingDouble(StoredErrorsTest::size))));
    return largest.values().stream()
        .map(
            error ->
                "| [%s](reference/%s.md) | %s | %s | %s | %s | %s |\n"
                    .formatted(
                        error.page().replace('-', ' '),
                        error.page(),
                        error.cause(),
                        error.caseName().replaceFirst("[^ ,]+( --\\S+)?", "`$0`"),
                        error.metric(),
                        KnownError.figure(error.recorded()),
                        KnownError.figure(error.emulated())))
        .collect(Collectors.joining());
  }

  /** Changes in percent are ranked by points, and other values by their factor. */
  private static double size(KnownError error) {
    return Math.abs(error.difference())
        / (error.metric().endsWith("%") ? 100 : Math.max(error.recorded(), error.emulated()));
  }

  private static List<Path> files(String directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(directory))) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }
}
