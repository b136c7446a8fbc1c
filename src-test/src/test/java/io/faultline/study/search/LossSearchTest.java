package io.faultline.study.search;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.faultline.app.Typed;
import io.faultline.config.OwnClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Short searches with a patched side, and the files that they write. */
@Isolated
class LossSearchTest {

  /** A loss on every workload. The comment would break a Java file that did not escape it. */
  private static final String SLOW_FAULTS =
      "machine.cpu.costs.fault-entry=20ms # \"\"\" */ \\u000a %s ${x} é \\";

  private static final String HEURISTIC =
      """
      import io.faultline.actors.readahead.*;
      import io.faultline.protocol.Parameters;

      public class Mine implements ReadaheadHeuristic {
        private final int limit;

        public Mine(Parameters parameters) {
          limit = parameters.integer("limit", Integer.MAX_VALUE);
        }

        public int window(ReadaheadState state, long position, int pageCluster) {
          if (position > limit) throw new ArithmeticException("too far");
          return 1;
        }
      }
      """;

  @TempDir private Path directory;

  @AfterEach
  void forgetTheClassPath() {
    OwnClasses.use("test", "");
    Thread.currentThread().setContextClassLoader(OwnClasses.loader());
  }

  private Path out() {
    return directory.resolve("my results");
  }

  private Typed search(String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of("search", "--workloads", "1", "--refinements", "1", "--seeds", "2"));
    arguments.addAll(List.of("--out", out().toString()));
    arguments.addAll(List.of(options));
    return typed(arguments.toArray(String[]::new));
  }

  /** The tasks, pages, accesses and settings in a row of the table. */
  private static List<Integer> row(Typed typed, String name) {
    String line =
        typed.out().lines().filter(each -> each.startsWith(" " + name)).findFirst().orElseThrow();
    return Pattern.compile("[0-9]+")
        .matcher(line)
        .results()
        .limit(4)
        .map(MatchResult::group)
        .map(Integer::valueOf)
        .toList();
  }

  /** The first percentage after the name of the metric. */
  private static double percent(Typed typed) {
    return Double.parseDouble(
        typed.out().replaceFirst("(?s).*?slowest(?: is |: slower \\(\\+)([0-9.]+) %.*", "$1"));
  }

  @Tag("integration")
  @Test
  void aLossIsShrunkAndItsFilesReproduceIt() throws Exception {
    Typed typed = search("--patched", SLOW_FAULTS);

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out()).contains("The patched side loses significantly: slowest is ");
    assertThat(row(typed, "shrunk").get(0)).isEqualTo(1);
    assertThat(row(typed, "shrunk").get(2)).isLessThan(row(typed, "found").get(2));
    Typed compared = GeneratedFiles.compare(out().resolve("loss.conf"));
    assertThat(compared.exitCode()).as(compared.err()).isZero();
    assertThat(compared.out()).contains("REGRESSION");
    assertThat(percent(compared)).isCloseTo(percent(typed), within(0.6)); // one of them rounds
    Path test = out().resolve("LossTest.java");
    GeneratedFiles.compileAndRun(test);

    Path log = out().resolve("search.jsonl");
    String whole = Files.readString(log);
    Files.writeString(log, whole.substring(0, whole.length() - 700));
    assertThat(search("--patched", SLOW_FAULTS).out()).isEqualTo(typed.out());
    assertThat(Files.readString(log)).isEqualTo(whole);

    for (Typed other :
        List.of(
            search(),
            search("--patched", "machine.lru=mglru"),
            search("--patched", SLOW_FAULTS, "--metric", "pswpin"))) {
      assertThat(other.exitCode()).isEqualTo(2);
      assertThat(other.err()).contains("belongs to a search with different settings");
    }

    String fixed = Files.readString(test).replace("=20ms", "=400ns");
    Files.writeString(test, fixed);
    assertThatThrownBy(() -> GeneratedFiles.compileAndRun(test))
        .cause()
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("to be greater than");
    assertThat(search("--patched", SLOW_FAULTS).err()).contains("LossTest.java", "has been edited");
    assertThat(Files.readString(test)).isEqualTo(fixed);
    assertThat(Files.readString(log)).isEqualTo(whole);
  }

  @Tag("integration")
  @Test
  void aPatchThatOnlyWinsHasNoLoss() {
    Typed typed = search("--base", SLOW_FAULTS, "--metric", "throughput");

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out()).contains("better on 2.", "Found no significant loss in throughput.");
    assertThat(out().resolve("loss.conf")).doesNotExist();
  }

  @Tag("integration")
  @Test
  void aLossInThroughputIsALowerValue() throws Exception {
    Typed typed = search("--patched", SLOW_FAULTS, "--metric", "throughput");

    assertThat(typed.out()).containsPattern("throughput is [0-9.]+ % lower");
    GeneratedFiles.compileAndRun(out().resolve("LossTest.java"));
  }

  @Tag("integration")
  @Test
  void aKillIsAFinding() throws Exception {
    Typed typed = search("--patched", "swap.a.size=8KiB");

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out()).contains("A process is killed on the patched side only");
    assertThat(row(typed, "shrunk").get(1)).isLessThan(row(typed, "found").get(1));
    assertThat(GeneratedFiles.compare(out().resolve("kill.conf")).out()).contains("kills");
    GeneratedFiles.compileAndRun(out().resolve("KillTest.java"));
  }

  @Tag("integration")
  @Test
  void aFailingClassIsAFindingAndAChangedClassDoesNotResume() throws Exception {
    Path source = Files.writeString(directory.resolve("Mine.java"), HEURISTIC);
    String[] options = {
      "--class-path", source.toString(),
      "--patched", "readahead.algorithm=Mine",
      "--set", "parameters.Mine.limit=20",
      "--set", "devices.d.model=nvme",
      "--set", "machine.page-cluster=3"
    };

    Typed typed = search(options);

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out()).contains("The run fails on the patched side only: Mine.window threw");
    Typed compared = GeneratedFiles.compare(out().resolve("failure.conf"));
    assertThat(compared.exitCode()).isEqualTo(1);
    assertThat(compared.out() + compared.err()).contains("too far");
    GeneratedFiles.compileAndRun(out().resolve("FailureTest.java"));

    assertThat(search(options).out()).isEqualTo(typed.out());
    Files.writeString(source, HEURISTIC.replace("return 1", "return 2"));
    Typed changed = search(options);
    assertThat(changed.exitCode()).isEqualTo(2);
    assertThat(changed.err()).contains("your classes have changed");
  }

  @Test
  void theLogOfASearchWithoutAPatchIsNotResumed() throws IOException {
    String old = "{\"seed\":1,\"mixtures\":1,\"refinements\":1,\"seeds\":2}\n";
    Path log = Files.writeString(Files.createDirectory(out()).resolve("search.jsonl"), old);

    assertThat(search("--patched", "machine.lru=mglru").err()).contains("different settings");
    assertThat(log).hasContent(old);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --metric pswpin                            | --metric needs a patched side
          --set kernel=6.12                          | --set needs a patched side
          --patched machine.lru=mglru --metric pswpn | did you mean pswpin?
          --patched machine.lur=mglru                | --patched machine.lur=mglru
          --patched readahead.algorithm=Missing      | Missing is not on the class path
          --patched seed=2                           | the search chooses the seeds
          """)
  void aMistakeIsRefusedBeforeAnythingIsWritten(String options, String message) {
    Typed typed = search(options.split(" ", -1));

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains(message);
    assertThat(out()).doesNotExist();
  }
}
