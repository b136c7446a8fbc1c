package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No answer depends on what is outside the served directory {@code d}. */
class BoundaryTest {

  private static final String MIXED =
      "include classpath(\"io/faultline/config/presets/mixed.conf\")\n";

  private Path top;
  private Path served;
  private Folders folders;

  @BeforeEach
  void serve(@TempDir Path directory) throws IOException {
    top = directory;
    served = Files.createDirectory(top.resolve("d"));
    Files.writeString(served.resolve("base.conf"), MIXED);
    Files.createSymbolicLink(served.resolve("link.conf"), Path.of("../out/a.conf"));
    Files.createSymbolicLink(served.resolve("linked"), top.resolve("out"));
    Files.createSymbolicLink(served.resolve("detour.conf"), Path.of("../out/back/base.conf"));
    Files.createSymbolicLink(
        Files.createDirectory(served.resolve("run")).resolve("summary.json"),
        top.resolve("out/summary.json"));
    Files.writeString(
        Files.createDirectory(served.resolve("sub")).resolve("nested.conf"),
        "include \"../link.conf\"");
    folders = new Folders(List.of(served));
  }

  private static String answer(Supplier<Object> request) {
    try {
      return "200 " + Streams.json(request.get());
    } catch (Refusal refusal) {
      return refusal.status + " " + refusal.getMessage();
    } catch (ConfigError wrong) {
      return "400 " + wrong.getMessage();
    }
  }

  /** The answer, which must be the same before and after the files outside are created. */
  private String onlyAnswer(Supplier<Object> request) throws IOException {
    String before = answer(request);
    Path out = Files.createDirectory(top.resolve("out"));
    Files.writeString(out.resolve("a.conf"), MIXED);
    Files.writeString(out.resolve("a.trace"), "1\n2\n3\n");
    Files.writeString(out.resolve("summary.json"), "{}");
    Files.createSymbolicLink(out.resolve("back"), served);
    assertThat(answer(request)).isEqualTo(before);
    return before;
  }

  private Object settings(String source) {
    return Choice.settings(
            key -> Optional.of(source).filter(any -> key.equals("source")),
            folders,
            new Limits(1, Long.MAX_VALUE))
        .shown();
  }

  private Supplier<Object> experiment(String text) throws IOException {
    Path file = Files.writeString(served.resolve("e.conf"), text.replace("TOP", top.toString()));
    return () -> settings(file.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include \"../out/a.conf\"",
        "include \"../out/a\"",
        "include \"TOP/out/a.conf\"",
        "include required(\"../out/a.conf\")",
        "include required(file(\"TOP/out/a.conf\"))",
        "include file(\"TOP/out/a\")",
        "include file(\"TOP/d/link\")",
        "include file(\"TOP/d/sub/nested\")",
        "include \"link.conf\"",
        "include \"link\"",
        "include \"linked/a.conf\"",
        "include \"sub/nested.conf\"",
        "include \"detour.conf\"",
        "include \"../out/../d/base.conf\"",
        "include \"linked/../d/base.conf\"",
        "processes.p.trace = \"../out/a.trace\"",
        "processes.p.trace = \"linked/a.trace\""
      })
  void anExperimentThatLooksOutsideIsRefused(String text) throws IOException {
    assertThat(onlyAnswer(experiment(text))).startsWith("403").contains("outside the directories");
  }

  @ParameterizedTest
  @ValueSource(strings = {"out/a.conf", "out/back/base.conf", "d/link.conf", "d/detour.conf"})
  void aRequestThatLooksOutsideIsRefused(String source) throws IOException {
    assertThat(onlyAnswer(() -> settings(top + "/" + source))).startsWith("403");
  }

  @Test
  void theListIgnoresLinksToTheOutside() throws IOException {
    assertThat(onlyAnswer(folders::entries)).contains("base.conf").doesNotContain("detour", "/run");
  }

  @Test
  void aLinkToResultsOutsideIsNoResult() throws IOException {
    assertThat(onlyAnswer(() -> FinishedWork.read(served + "/run", folders))).startsWith("404");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "include \"base\", 200",
    "include file(\"TOP/d/base\"), 200",
    "include \"sub/../base.conf\", 200",
    "include \"../d/base.conf\", 200",
    "include \"io/faultline/config/presets/mixed.conf\", 200",
    "include \"missing.conf\", 400",
    "processes.p.trace = missing.trace, 400"
  })
  void whatStaysInsideIsLookedFor(String text, String status) throws IOException {
    assertThat(onlyAnswer(experiment(text))).startsWith(status);
  }

  @Test
  void linksInsideAndOnTheWayToTheDirectoryAreFollowed() throws IOException {
    Path alias = Files.createSymbolicLink(top.resolve("alias"), top).resolve("d");
    Files.createSymbolicLink(served.resolve("same.conf"), alias.resolve("base.conf"));
    Files.createSymbolicLink(served.resolve("loop.conf"), Path.of("loop.conf"));
    assertThat(new Folders(List.of(alias)).entries())
        .extracting(Folders.Entry::source)
        .containsExactly(alias + "/base.conf", alias + "/same.conf", alias + "/sub/nested.conf");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"classpath(\"%s\")", "\"%s\"", "classpath(\"io/faultline/config/../../../%s\")"})
  void theRestOfTheClassPathCannotBeIncluded(String form) throws IOException {
    String present = "io/faultline/app/measure/fio.json";
    String absent = "io/faultline/app/measure/none.json";
    assertThat(ExperimentReader.class.getResource("/" + present)).isNotNull();
    assertThat(answer(experiment("include " + form.replace("%s", present))))
        .startsWith("400")
        .isEqualTo(
            answer(experiment("include " + form.replace("%s", absent)))
                .replace("none.json", "fio.json"));
  }

  @Test
  void aTraceThatIsNamedByANumberIsCheckedAsItIsWritten() throws IOException {
    Path file = Files.writeString(served.resolve("e.conf"), "processes.p.trace = 1.50");
    assertThatThrownBy(() -> ExperimentReader.file(file, folders::guard))
        .hasMessageStartingWith("1.50 ");
  }
}
