package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.app.serve.EditedTexts.Text;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text from the page has the limits and the guards of a served file, and loads no code. */
@Tag("integration")
class EditingTest {

  private static final String SMALL =
      """
      devices.d.model = nvme, swap.s { device = d, size = 8MiB }
      processes.p { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
      """;
  private static final String AXIS = "x { name = n, keys = [seed], values = \"1,2\" }";
  private static final Limits LIMITS = new Limits(2, 50_000_000);
  private static final AtomicBoolean INITIALIZED = new AtomicBoolean();

  /** Notes that its code has run. */
  public static final class Tripwire {
    static {
      INITIALIZED.set(true);
    }
  }

  @TempDir private Path outside;
  private Path served;
  private Folders folders;
  private Editing editing;

  @BeforeEach
  void serve() throws IOException {
    served = Files.createDirectory(outside.resolve("served"));
    Files.writeString(outside.resolve("secret.conf"), "password = hunter2");
    folders = new Folders(List.of(served));
    editing = new Editing(folders, LIMITS);
  }

  private Editing.Accepted accept(String text) {
    return editing.accept(new Text("mine", text.replace("OUTSIDE", outside.toString())));
  }

  private static Function<String, Optional<String>> request(Map<String, String> parameters) {
    return key -> Optional.ofNullable(parameters.get(key));
  }

  @Test
  void aTextBelongsToTheFirstServedDirectoryAndWritesNothingThere() throws IOException {
    Files.writeString(served.resolve("part.conf"), SMALL);
    Editing.Accepted accepted = accept("\uFEFFinclude \"part.conf\"\rseed = 7\r\n");

    Choice choice = Choice.of(request(Map.of("source", accepted.source())), folders, LIMITS);
    assertThat(choice.experiment().seed()).isEqualTo(7);
    assertThat(choice.command()).isEqualTo("faultline run " + served.resolve("mine.conf"));
    assertThat(served.toFile().list()).containsExactly("part.conf");
    assertThat(editing.accept(new Text(accepted.path(), accepted.text()))).isEqualTo(accepted);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include \"../secret.conf\"",
        "include file(\"OUTSIDE/secret.conf\")",
        "include \"OUTSIDE/missing.conf\"",
        "processes.p.trace = \"OUTSIDE/secret.conf\"",
        "curve { experiment = \"../secret.conf\", " + AXIS + " }",
        "curve { experiment = \"bundled:../secret.conf\", " + AXIS + " }",
        "curve { experiment.processes.p.trace = \"../secret.conf\", " + AXIS + " }",
        "curve { experiment = trap, lines = [{ name = a, set = [\"processes.q.trace=\\\"../secret.conf\\\"\"] }], "
            + AXIS
            + " }",
        "curve { experiment = trap, lines = [{ name = a, set = [\"machine={include file(\\\"OUTSIDE/secret.conf\\\")}\"] }], "
            + AXIS
            + " }"
      })
  void aFileElsewhereIsRefusedUnread(String text) {
    assertThatThrownBy(() -> accept(text))
        .isInstanceOfSatisfying(
            Refusal.class, refusal -> assertThat(refusal.status).isEqualTo(Refusal.FORBIDDEN))
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"../mine.conf", "/etc/mine.conf", "", ".hidden.conf", "a\nb", "served/"})
  void aTextCannotBePlacedElsewhere(String path) {
    assertThatThrownBy(() -> editing.accept(new Text(path, SMALL))).isInstanceOf(Refusal.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SMALL + "readahead.algorithm = \"CLASS\"",
        SMALL + "machine.lru = \"CLASS\"",
        SMALL + "devices.d.actor = \"CLASS\"",
        SMALL + "parameters.\"CLASS\".depth = 1",
        "curve { experiment { " + SMALL + " readahead = \"CLASS\" }, " + AXIS + " }",
        "curve { experiment = trap, lines = [{ name = a, set = [\"readahead=\\\"CLASS\\\"\"] }], "
            + AXIS
            + " }"
      })
  void aClassIsRefusedBeforeItsCodeRuns(String text) {
    assertThatThrownBy(() -> accept(text.replace("CLASS", Tripwire.class.getName())))
        .hasMessageContaining("cannot load the class");
    assertThat(INITIALIZED).isFalse();
  }

  @Test
  void theLimitsOfAFileApply() {
    assertThatThrownBy(() -> accept("#".repeat((4 << 20) + 1)))
        .hasMessageContaining("at most 4 MiB");
    assertThatThrownBy(() -> accept(SMALL + "processes.p.tasks.t.passes = 9000000"))
        .hasMessageContaining("--max-accesses");
    assertThatThrownBy(() -> accept(SMALL + "swapiness = 1"))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("mine.conf line 3");
  }

  @Test
  void aMapKeepsTheValueOfItsLabelWhereAnotherAxisChangesTheDefault() {
    Map<String, String> chosen =
        Map.of(
            "x",
            "kernel",
            "x.values",
            "5.4,6.12",
            "y",
            "swappiness",
            "y.values",
            "60",
            "sides",
            "rules.anon-workingset-detection",
            "sides.values",
            "off,on",
            "metric",
            "slowest",
            "seeds",
            "2");

    assertThat(
            OwnMap.of(ExperimentReader.text("small", SMALL), chosen::get, folders, LIMITS).text())
        .contains("anon-workingset-detection=true", "anon-workingset-detection=false")
        .contains("{ name = \"60\", set = [] }");
  }

  @Test
  void theEditorIsNotGivenAnotherProgramsFile() throws IOException {
    Path foreign = Files.writeString(served.resolve("db.conf"), "password = hunter2");

    assertThatThrownBy(() -> editing.textOf(request(Map.of("source", foreign.toString()))))
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"trap", "mixed", "pod-with-swap", "readahead/sort-cloud", "servers/tar-limit"})
  void theTextOfARunGivesThatRun(String source) {
    Function<String, Optional<String>> run =
        request(Map.of("source", source, "counter", "process", "seed", "3"));
    String edited = editing.accept(editing.textOf(run)).source();

    assertThat(Choice.of(request(Map.of("source", edited)), folders, LIMITS).experiment().sha256())
        .isEqualTo(Choice.of(run, folders, LIMITS).experiment().sha256());
  }
}
