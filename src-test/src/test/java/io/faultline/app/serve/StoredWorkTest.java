package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The web UI opens what releases have saved. */
@Tag("integration")
class StoredWorkTest {

  private static final Path RELEASED =
      Path.of("src/test/resources/released/0.6.0").toAbsolutePath();

  private final Folders folders = new Folders(List.of(RELEASED));

  private static String source(String name) {
    return RELEASED.resolve(name).toString();
  }

  @ParameterizedTest
  @CsvSource({
    "curve, curve, long",
    "compare, comparison, readahead.scope=task",
    "sweep, sweep, per thread"
  })
  void savedResultsOpenWithTheirNames(String name, String kind, String shown) {
    FinishedWork work = FinishedWork.read(source(name), folders);

    assertThat(work.kind()).isEqualTo(kind);
    assertThat(work.content()).asString().contains(shown);
  }

  /** The last two columns are the version and the format. A later release may add others. */
  @Test
  void aMapHasTheCellsThatItsCommandWrote() throws IOException {
    List<String> stored = Files.readAllLines(RELEASED.resolve("map/curve.csv"));

    List<String> rows = MapSource.of(source("map"), folders).map(key -> key).csv().lines().toList();

    assertThat(FinishedWork.read(source("map"), folders).kind()).isEqualTo(FinishedWork.MAP);
    assertThat(rows)
        .zipSatisfy(
            stored,
            (row, before) -> assertThat(row).startsWith(before.replaceFirst("(,[^,]*){2}$", ",")));
  }

  @Test
  void aCellOfAMapHasItsExperiment() {
    Experiment cell =
        MapSource.of(source("map"), folders).reader(List.of("task", "3", "long"), 2).read();

    assertThat(cell.render()).contains("intersperse = 64", "scope = task", "seed = 2");
  }

  @Test
  void aCellOfASweepHasItsExperiment() {
    Experiment cell =
        MapSource.of(source("sweep"), folders)
            .reader(List.of("16", "3", "{\"scope\":\"task\"}"), 2)
            .read();

    assertThat(cell.render()).contains("intersperse = 16", "scope = task", "seed = 2");
  }
}
