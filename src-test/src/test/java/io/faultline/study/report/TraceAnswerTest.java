package io.faultline.study.report;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody gets who types the name of a trace where an experiment can stand. */
class TraceAnswerTest {

  private static final int PAGES = 1000;
  private static final int PASSES = 3;

  @TempDir private Path directory;
  private Path trace = Path.of("");

  /** A program that goes through 1000 pages three times. */
  @BeforeEach
  void theTrace() throws IOException {
    ByteBuffer records = ByteBuffer.allocate(24 * PAGES * PASSES).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < PAGES * PASSES; i++) {
      records.putInt(i / PAGES).putLong(i % PAGES).putInt(4096).putLong(-1);
    }
    trace = Files.write(directory.resolve("loop.bin"), records.array());
  }

  private Typed run(String... further) {
    List<String> arguments = new ArrayList<>(List.of("run", trace.toString()));
    arguments.addAll(List.of(further));
    return typed(arguments.toArray(String[]::new));
  }

  @Test
  void runBeginsWithWhatTheProgramTakesAndWhy() {
    Typed typed = run();

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out())
        .startsWith("loop uses 3.91 MiB at its peak. With enough memory it takes ");
    assertThat(typed.out()).contains(". With 1.95 MiB it takes ", " times as long).\n");
    assertThat(typed.out()).contains("waiting for pages to be read from swap: ", "major faults");
    assertThat(typed.out()).contains("Reads and writes are not distinguished");
    assertThat(typed.out()).contains("\n faultline  ", "\ntasks\n");
  }

  @Test
  void theCausesAddUpToTheDifference() {
    JsonNode answer = run("--format", "json").json().get("answer");

    long sum = 0;
    for (JsonNode cause : answer.get("causes")) {
      assertThat(cause.get("nanos").asLong()).as(cause.toString()).isNotNegative();
      sum += cause.get("nanos").asLong();
    }
    assertThat(sum)
        .isPositive()
        .isEqualTo(answer.get("nanos").asLong() - answer.get("enoughNanos").asLong());
    JsonNode waiting = answer.get("causes").get(4);
    assertThat(waiting.get("name").asText()).isEqualTo("waiting");
    assertThat(waiting.get("nanos").asLong()).as("a single thread waits for no other").isZero();
    assertThat(answer.get("peakPages").asLong()).isEqualTo(PAGES);
    assertThat(answer.get("memoryPages").asLong()).isEqualTo(PAGES / 2);
  }

  @Tag("integration")
  @Test
  void theCausesAreThoseOfTheChildThatSwapsAndNotOfTheParentThatWaitsForIt() {
    JsonNode answer = typed("run", "compiler", "--format", "json").json().get("answer");

    JsonNode reads = answer.get("causes").get(0);
    assertThat(reads.get("words").asText()).endsWith(" major faults of compiler.cc1");
    assertThat(reads.get("nanos").asLong())
        .isGreaterThan((answer.get("nanos").asLong() - answer.get("enoughNanos").asLong()) / 2);
  }

  @Test
  void whatTakesAThousandthHasADigitBesideTheRest() {
    AnswerText text =
        new AnswerText(new Answer("it", 2, 1, 0, 4_910_000, 18_415_000_000L, List.of(), List.of()));

    assertThat(text.sentence()).contains("it takes 0.005 s. With ", " it takes 18.415 s (");
  }

  @Test
  void memoryIsASizeOrAShareOfWhatTheProgramUses() {
    assertThat(run("--memory", "100%").out())
        .startsWith("loop uses 3.91 MiB at its peak. With 3.91 MiB it takes ")
        .contains(". More memory would not make it faster.\n");
    assertThat(run("--memory", "100%").out()).containsPattern(" it takes [0-9]{3} us. More");
    assertThat(run("--memory", "3MiB").out()).contains(". With 3 MiB it takes ");
    for (String wrong : new String[] {"much", "0%", "12", "-5MiB", "1KiB"}) {
      Typed typed = run("--memory", wrong);
      assertThat(typed.exitCode()).as(wrong).isEqualTo(2);
      assertThat(typed.err()).startsWith("faultline: --memory " + wrong + ": ").hasLineCount(1);
    }
  }

  @Test
  void whatATraceStandsForIsAnExperimentToStartFrom() throws IOException {
    Typed shown = typed("show", trace.toString(), "--memory", "75%");
    Path written = Files.writeString(directory.resolve("mine.conf"), shown.out());

    assertThat(shown.out()).contains("groups { loop { memory-max = 3000KiB } }");
    assertThat(typed("show", written.toString()).out())
        .isEqualTo(typed("show", "--resolved", trace.toString(), "--memory", "75%").out());
    assertThat(typed("run", written.toString()).out())
        .as("whoever starts from it gets the answer as well")
        .startsWith("loop uses 3.91 MiB at its peak.");
  }

  @Test
  void theOutputSaysHowATableWasReadAndItsExperimentRepeatsThat() throws IOException {
    trace = Files.writeString(directory.resolve("t.csv"), "id,when,Ort\n1,5,1000\n2,7,2000\n");
    String columns = "address=Ort,time=when";
    Path out = directory.resolve("out");

    Typed typed =
        run("--columns", columns, "--time-unit", "us", "--base", "16", "--out", out.toString());
    JsonNode again =
        typed("run", out.resolve("experiment.conf").toString(), "--format", "json").json();

    assertThat(typed.out())
        .contains(
            "Columns of t (format csv): address from 'Ort' (hexadecimal), time from 'when'"
                + " (microseconds). Ignored: 'id'.\n");
    assertThat(again.at("/traces/0/columns/1"))
        .hasToString(
            "{\"role\":\"time\",\"number\":2,\"name\":\"when\",\"unit\":\"microseconds\"}");
    assertThat(again.at("/answer/peakPages").asLong()).isEqualTo(2);
  }

  @Test
  void pagesInOneLineAreToldWhatATraceLooksLike() throws IOException {
    trace = Files.writeString(directory.resolve("pages.txt"), "7 0 1 2 0 3 0 4 2 3\n");

    assertThat(run().err()).contains("neither an experiment nor a trace", "one access per line");
  }

  @Test
  void recordOffersTheFlagsOfTracesAndRefusesThemWithoutOne() {
    assertThat(typed("record", "--help").out()).contains("--memory");
    assertThat(typed("record", "mixed", "--memory", "5%", "--out", directory.toString()).err())
        .contains("--memory applies only to traces, and mixed is not");
  }

  @Test
  void optionsForTracesAreRefusedWhereThereIsNone() {
    for (String[] wrong :
        new String[][] {
          {"run", "mixed", "--memory", "50%"},
          {"run", "mixed", "--from", "oraclegeneral"},
          {"run", "mixed", "--base", "10"},
          {"curve", "random-share", "--memory", "50%"},
          {"show", "kernel:6.1", "--memory", "50%"},
          {"curve", trace.toString(), "--memory", "50%"},
        }) {
      Typed typed = typed(wrong);
      assertThat(typed.exitCode()).as(String.join(" ", wrong)).isEqualTo(2);
      assertThat(typed.err()).startsWith("faultline: ").hasLineCount(1);
    }
  }

  @Test
  void aProgramOrATraceThatIsPackedTwiceIsRefusedWithWhatToDo() throws IOException {
    Path program = Files.write(directory.resolve("ls"), new byte[] {127, 'E', 'L', 'F', 2, 0});
    Path twice = directory.resolve("twice.gz");
    try (OutputStream out =
        new GZIPOutputStream(new GZIPOutputStream(Files.newOutputStream(twice)))) {
      out.write("1\n2\n3\n".getBytes(StandardCharsets.US_ASCII));
    }

    assertThat(typed("run", program.toString()).err()).contains("faultline trace --out FILE");
    assertThat(typed("run", twice.toString()).err())
        .contains("compressed twice (decompress it once)");
  }

  @Tag("integration")
  @Test
  void nothingIsSaidOfThePlacementWhereNothingIsOnSwap() {
    assertThat(typed("run", "compiler").out())
        .contains("Unused readahead: ")
        .doesNotContain("Swap layout at");
  }

  @Test
  void aFileThatIsNeitherTextNorATraceIsRefusedByItsLook() throws IOException {
    Path file = Files.write(directory.resolve("photo"), new byte[] {1, 0, 2, 0, 3});

    Typed typed = typed("run", file.toString());

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("photo: ", "not like a trace").hasLineCount(1);
  }

  @Tag("integration")
  @Test
  void aSweepCanBeOfATrace() throws IOException {
    Path sweep =
        Files.writeString(
            directory.resolve("sweep.conf"),
            "experiment = loop.bin, axes { machine.page-cluster = [0, 3] }, seeds = [1]");
    Path out = directory.resolve("swept");

    Typed typed = typed("sweep", sweep.toString(), "--out", out.toString());

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(Files.readAllLines(out.resolve("results.csv"))).hasSize(1 + 2);
  }

  @Test
  void aCurveOfATraceSaysHowMuchMemoryTheProgramNeeds() throws IOException {
    Path out = directory.resolve("out");

    Typed typed = typed("curve", trace.toString(), "--out", out.toString());

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out())
        .startsWith("loop needs ")
        .contains("\nloop: time and major faults by memory\n");
    assertThat(typed.out()).contains("  10 %  ", " 100 %  ");
    assertThat(out.resolve("curve.txt")).hasContent(typed.out());
    assertThat(Files.readAllLines(out.resolve("curve.csv"))).hasSize(1 + 2 * 19);
    assertThat(out.resolve("curve.json")).content().contains("\"needs\" : {", "\"lines\" : [");
  }

  @Test
  void linesOverMemoryAreComparedWithSeveralSeedsBecauseTheDriveVaries() {
    Typed typed =
        typed(
            "curve",
            trace.toString(),
            "--line",
            "a:machine.page-cluster=2",
            "--line",
            "b:machine.page-cluster=3");

    assertThat(typed.out()).as(typed.err()).contains("mean of 10 seeds");
  }

  @Test
  void aLimitWithoutMemoryEnoughToRunIsAPointWithoutAValue() {
    Typed typed = typed("curve", trace.toString(), "--set", "swap.a.size=2MiB");

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.err()).isEmpty();
    assertThat(typed.out()).contains("out of memory", "loop needs ");
  }

  @Test
  void aCurveOfATraceIsDrawnOverAnythingElseAsThatOfAnExperimentIs() {
    Typed typed =
        typed(
            "curve",
            trace.toString(),
            "--x",
            "machine.page-cluster=0,3",
            "--metric",
            "pgmajfault",
            "--seeds",
            "2");

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out())
        .contains("major faults by machine.page-cluster\npgmajfault, mean of 2 seeds");
  }
}
