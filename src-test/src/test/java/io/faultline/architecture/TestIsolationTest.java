package io.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Test classes run concurrently in one JVM, so one that uses the JVM's own state must run alone.
 */
@Tag("integration")
class TestIsolationTest {

  private static final Pattern USES_THE_JVM =
      Pattern.compile(
          "System\\.set(Property|Out|Err|In)\\(|setDefault\\(|getAllStackTraces\\("
              + "|OwnClasses\\.us(e|ing)\\(|\\.withSource\\(");

  /** A command sets the class path of the whole process. */
  private static final Pattern GIVES_A_CLASS_PATH =
      Pattern.compile(
          "(\"--class-path\"|[\" ]-cp[\" ])(?!,\\s*System.getProperty)"
              + "|typed\\([^;]*\"--class-path=");

  private static final Pattern RUNS_A_COMMAND = Pattern.compile("(typed|runMixed)\\(|::typed");

  @Test
  void aClassThatUsesTheStateOfTheJvmIsIsolated() throws IOException {
    List<Path> notIsolated = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
        String text = Files.readString(file);
        boolean needsIsolation =
            USES_THE_JVM.matcher(text).find()
                || (GIVES_A_CLASS_PATH.matcher(text).find() && RUNS_A_COMMAND.matcher(text).find());
        if (needsIsolation && !text.contains("\n@Isolated")) {
          notIsolated.add(file);
        }
      }
    }
    assertThat(notIsolated).as("test classes that need @Isolated").isEmpty();
  }
}
