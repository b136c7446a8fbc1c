package io.faultline.study.hunt;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import io.faultline.study.output.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
class HuntCommandTest {
  private static final String HUNT =
      "search --good 6.17 --bad 6.17,rules.prefer-nonfull-clusters=true --workloads 4 --refinements 1 --seeds 3 --seed 1";

  @TempDir private Path directory;

  private Typed hunt(String further) {
    return typed((HUNT + " --out " + directory + further).split(" ", -1));
  }

  @Test
  void aLossIsShrunkAndBisectedAndItsCommandRepeatsIt() throws IOException {
    Typed whole = hunt("");
    assertThat(whole.exitCode()).as(whole.err()).isZero();
    String text = Files.readString(directory.resolve("search.txt"));
    assertThat(text)
        .contains(
            "Bisection confirmed 1 cause.",
            "1. 9a42aed48421",
            "With 512 MiB of data, the loss remains.");
    assertThat(whole.err())
        .containsSubsequence(
            "screened 4 of 5 workloads", "9a42aed48421-time is confirmed", "faultline bisect");
    Path experiment = directory.resolve("9a42aed48421-time.conf");
    assertThat(Files.readString(experiment))
        .contains("pages = 1024", "cpus = 1")
        .doesNotContain("processes.b");
    String command =
        text.lines().filter(line -> line.contains("faultline bisect")).findFirst().orElseThrow();
    String mean = text.replaceFirst("(?s).*(The metric \\S+ is \\S+ \\S+).*", "$1");
    assertThat(typed(command.replace("  faultline ", "").split(" ", -1)).out())
        .contains(mean, "9a42aed48421");

    Path log = directory.resolve("search.jsonl");
    Files.writeString(
        log, Files.readString(log).replaceFirst("\"results\":[0-9]+", "\"results\":1000"));
    Typed ofAnotherModel = hunt("");
    assertThat(ofAnotherModel.out()).isEqualTo(whole.out());
    assertThat(ofAnotherModel.err()).contains("may differ").doesNotContain("starting again");

    Files.writeString(experiment, "seed = 9\n" + Files.readString(experiment));
    assertThat(hunt("").err()).contains("would replace");
  }

  @Test
  void partsAndInterruptionsChangeNothing() throws IOException {
    Path log = directory.resolve("search.jsonl");
    Typed whole = hunt(" --metric kills");
    String lines = Files.readString(log);

    Files.writeString(log, lines.substring(0, lines.length() * 2 / 3));
    assertThat(hunt(" --metric kills").out()).isEqualTo(whole.out());
    assertThat(log).hasContent(lines);

    Files.delete(log);
    assertThat(hunt(" --metric kills --part 1/3").out()).contains("Part 1/3 is done");
    hunt(" --metric kills --part 3/3");
    assertThat(hunt(" --metric time --part 2/3").err()).contains("different settings");
    assertThat(typed("report", directory.toString()).err()).contains("has parts of a search");
    Typed merged = hunt(" --metric kills");
    assertThat(merged.err()).contains("screened 3 of 4");
    assertThat(merged.out()).isEqualTo(whole.out());
    assertThat(log).hasContent(lines);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--good 6.1 | needs both",
        "--good 6.1 --bad 6.1 | no change",
        "--good 6.1 --bad new | --bad must be a kernel version",
        "--good 6.1 --bad 7.3 --patched vm.swappiness=1 | cannot be used",
        "--good 6.1 --bad 7.3 --metric pswpin | time, kills or pressure",
        "--good 6.1 --bad 7.3 --set kernel=6.6 | choose the kernels",
        "--good 6.1 --bad 6.8,machine.lru=mglru | takes only rules",
        "--good 6.1 --bad 7.3 --seeds 1 | --seeds",
        "--good 6.1 --bad 7.3 --part 1/2 | needs --out",
        "--part 1/2 | add --good and --bad"
      })
  void wrongOptionsAreRefused(String options, String message) {
    Typed refused = typed(("search " + options).split(" ", -1));
    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains(message);
  }

  @Test
  void aHuntOfAnotherBuildIsShownWithANoticeAndItsPartsAreNotUsed() throws IOException {
    Path released = Path.of("src/test/resources/released/0.4.0/search.jsonl");
    Path log = Files.copy(released, directory.resolve("search.jsonl"));
    String[] command =
        ("search --good 6.17 --bad 6.18 --workloads 1 --refinements 0 --seeds 3 --metric kills --out "
                + directory)
            .split(" ", -1);

    Typed stored = typed(command);
    assertThat(stored.exitCode()).as(stored.err()).isZero();
    assertThat(stored.err()).contains("may differ", "to repeat the search");
    assertThat(log).hasSameBinaryContentAs(released);

    Path part = Files.move(log, directory.resolve("search-1-of-1.jsonl"));
    assertThat(typed(command).err()).contains("its results are not used");

    Files.delete(log);
    Files.writeString(
        part, Files.readString(part).replace("\"results\":6", "\"results\":" + Version.RESULTS));
    assertThat(typed(command).err()).contains("not used").doesNotContain("have screened");

    Files.delete(log);
    String edited = Files.readString(part).replaceFirst("\"results\":", "\"build\":\"x\",$0");
    Files.writeString(part, edited);
    assertThat(typed(command).err())
        .contains("is of another build")
        .doesNotContain("have screened");
    assertThat(log).content().contains("\"build\":");
    assertThat(part).hasContent(edited);
  }
}
