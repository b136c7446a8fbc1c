package io.faultline.validation.validate;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import io.faultline.study.grade.Rule;
import io.faultline.study.output.Figures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.commons.math3.util.Precision;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The results in docs/accuracy.md and the validation notes are what {@code validate} prints. {@code
 * -Dfaultline.test.update=true} rewrites them. {@code -Dfaultline.test.programs=DIR} names the
 * directory that {@code make-traces} wrote.
 */
class HeadlineFiguresCampaignTest {

  private static final String PROGRAMS = "faultline.test.programs";
  private static final boolean UPDATE = Boolean.getBoolean("faultline.test.update");
  private static final String RECORDINGS = "src/test/resources/recordings/";
  private static final List<String> RELEASES =
      List.of("6.12", "6.16", "6.17", "6.18", "7.2", "7.3");

  @Tag("system")
  @Test
  void timesOfTheHeldOutMachines() throws IOException {
    JsonNode all = choices("held-out");
    headline("Median error of the times", all.at("/headline/medianError"), 100, "%");
    headline("Times within 10 %", all.at("/headline/shareWithin10Percent"), 100, "%");
    headline("Times within 25 %", all.at("/headline/shareWithin25Percent"), 100, "%");
    headline(
        "Error that nine in ten times stay within",
        all.at("/headline/ninetiethPercentileError"),
        100,
        "%");
    headline("Median error of PSI `some`", all.at("/headline/pressureSomePoints"), 1, "points");
    headline(
        "The same under constant pressure",
        all.at("/headline/constantPressureSomePoints"),
        1,
        "points");
    headline("Median error of PSI `full`", all.at("/headline/pressureFullPoints"), 1, "points");
    headline(
        "Settings with a kill that have the same victims",
        all.at("/headline/shareOfKillsAgreeing"),
        100,
        "%");
    BlindSets.has("`held-out`, current model", all, UPDATE);
    JsonNode median = all.at("/headline/medianError");
    assertThat(Rule.MODEL_ERROR)
        .as("it must bound the median error, and lie within its interval")
        .isBetween(median.at("/value").asDouble(), median.at("/interval/high").asDouble());
    assertThat(Rule.MODEL_ERROR_NINETIETH)
        .isEqualTo(
            Precision.round(all.at("/headline/ninetiethPercentileError/value").asDouble(), 2));
  }

  @Tag("times")
  @Test
  void timesOfTheHeldOutMachinesWithZswap() throws IOException {
    BlindSets.has(
        "`zswap-held-out`, current model", validate(RECORDINGS + "timed/zswap-held-out"), UPDATE);
  }

  @Tag("times")
  @Test
  void timesOfTheScenarios() throws IOException {
    times("scenarios");
  }

  @Tag("times")
  @Test
  void timesOfTheTuningMachines() throws IOException {
    times("tuning");
  }

  @Tag("counters")
  @Test
  void countersOfLinux612() throws IOException {
    try (KnownErrors errors = KnownErrors.of("counters-6.12")) {
      hindsight(
          "Linux 6.12",
          counters(accuracy("### Linux 6.12"), survivors(errors, "runs.csv", "--rows=^6.12/")));
    }
  }

  @Tag("counters")
  @Test
  void countersOfLinux61() throws IOException {
    try (KnownErrors errors = KnownErrors.of("counters-6.1")) {
      hindsight(
          "Linux 6.1",
          counters(notes("### Linux 6.1"), survivors(errors, "runs.csv", "--rows=^6.1/")));
    }
  }

  @Tag("counters")
  @Test
  void countersWithAnEmulatedSetup() throws IOException {
    try (KnownErrors errors = KnownErrors.of("counters-setup")) {
      counters(
          notes("### Emulating the setup phase"), survivors(errors, "runs.csv", "--emulate-setup"));
    }
  }

  @Tag("counters")
  @Test
  void countersOfNewerKernels() throws IOException {
    try (KnownErrors errors = KnownErrors.of("counters-releases")) {
      for (String release : RELEASES) {
        JsonNode all = survivors(errors, "releases/" + release);
        notes("### Newer kernels")
            .hasRow(
                release,
                all.get("emulated"),
                percent(all.get("medianRelativeError")),
                sum(all, "relativeWithin5Percent"),
                all.get("within5Percent"),
                sum(all, "withinTolerance"));
        hindsight("releases/" + release, all);
      }
    }
  }

  @Tag("programs")
  @Test
  void countersOfTheBundledPrograms() throws IOException {
    programs("two programs, Linux 6.1", RECORDINGS + "programs/programs.csv");
  }

  @Tag("programs")
  @Test
  void countersOfAllPrograms() throws IOException {
    assertThat(System.getProperty(PROGRAMS)).as("run .ci/validate programs").isNotNull();
    programs("six programs, Linux 6.1", System.getProperty(PROGRAMS) + "/programs.csv");
    programs("six programs, Linux 7.3", System.getProperty(PROGRAMS) + "/programs-7.3.csv");
  }

  private static void headline(String label, JsonNode figure, int factor, String unit)
      throws IOException {
    UnaryOperator<String> number =
        path -> String.format(Locale.ROOT, "%.1f", factor * figure.at(path).asDouble());
    accuracy("### Error of the times")
        .hasRow(
            label,
            figure.get("count"),
            figure.get("machines"),
            number.apply("/value") + " " + unit,
            number.apply("/interval/low") + " to " + number.apply("/interval/high"),
            number.apply("/perfectModel") + " " + unit);
  }

  private static JsonNode choices(String set) throws IOException {
    JsonNode all = validate(RECORDINGS + "timed/" + set);
    accuracy("### Choice of the best setting")
        .hasRow(
            "`" + set + "`",
            all.get("ranked"),
            all.get("choiceWithin5Percent"),
            all.get("settings"),
            all.get("killsAgree"),
            all.get("withCaveats"));
    return all;
  }

  private static void times(String set) throws IOException {
    JsonNode all = choices(set);
    String label = "`" + set + "`";
    notes("## The generated machines")
        .hasRow(
            label,
            all.get("times"),
            percent(all.get("medianError")),
            share(all, "within10Percent", "times"),
            share(all, "within25Percent", "times"));
    if (!set.equals("scenarios")) { // most of those were recorded in mode aside
      JsonNode some = all.get("pressureSome");
      JsonNode full = all.get("pressureFull");
      notes("### Pressure of the tuning machines")
          .hasRow(
              label,
              some.get("settings"),
              points(some),
              share(some, "within10Points", "settings"),
              points(full),
              share(full, "within10Points", "settings"));
    }
  }

  private static String points(JsonNode pressure) {
    return String.format(Locale.ROOT, "%.1f", pressure.get("medianErrorPoints").asDouble());
  }

  private static JsonNode counters(MarkdownTable table, JsonNode all) throws IOException {
    for (JsonNode workload : all.get("workloads")) {
      table.hasRow(
          workload.get("workload").asText(),
          workload.get("runs"),
          percent(workload.get("medianRelativeError")),
          workload.get("relativeWithin5Percent"),
          workload.get("within5Percent"),
          workload.get("withinTolerance"));
    }
    return all;
  }

  private static void hindsight(String label, JsonNode all) throws IOException {
    notes("### What is taken from the recording")
        .hasRow(
            label,
            all.get("emulated"),
            all.get("bestOfSeveralStarts"),
            all.get("withFittedParameter"),
            all.get("withRecordedCharge"));
  }

  private static JsonNode programs(String label, String table) throws IOException {
    JsonNode all = validate(table);
    accuracy("## Real programs")
        .hasRow(
            label,
            all.get("counters"),
            percent(all.get("medianRelativeError")),
            all.get("relativeWithin5Percent"),
            all.get("relativeWithin15Percent"),
            percent(all.get("largestRelativeError")),
            percent(all.get("medianError")));
    return all;
  }

  private static MarkdownTable accuracy(String heading) {
    return new MarkdownTable(Path.of("../docs/accuracy.md"), heading, UPDATE);
  }

  private static MarkdownTable notes(String heading) {
    return new MarkdownTable(Path.of(RECORDINGS, "validation.md"), heading, UPDATE);
  }

  /** Every recorded run of these tables survived, so a row that needs a rerun is an error. */
  private static JsonNode survivors(KnownErrors errors, String table, String... options)
      throws IOException {
    JsonNode result = result(RECORDINGS + table, options);
    long reruns =
        result.get("rows").findValues("notes").stream()
            .filter(notes -> notes.toString().contains(RowEmulation.PLUG_KILL))
            .count();
    errors.within(
        0,
        (table + " " + String.join(" ", options)).strip(),
        "rows with a kill",
        0,
        (double) reruns);
    return result.get("summary");
  }

  private static JsonNode validate(String path) {
    return result(path).get("summary");
  }

  private static JsonNode result(String path, String... options) {
    List<String> words = new ArrayList<>(List.of("validate", "--format=json", path));
    words.addAll(List.of(options));
    Typed typed = typed(words.toArray(String[]::new));
    assertThat(typed.exitCode()).as(typed.err()).isZero();
    return typed.json();
  }

  private static Stream<JsonNode> workloads(JsonNode all) {
    return StreamSupport.stream(all.get("workloads").spliterator(), false);
  }

  private static int sum(JsonNode all, String key) {
    return workloads(all).mapToInt(workload -> workload.get(key).asInt()).sum();
  }

  private static String share(JsonNode all, String part, String whole) {
    return Figures.percent(all.get(part).asLong(), all.get(whole).asLong());
  }

  private static String percent(JsonNode error) {
    return error.asDouble() < 0.01
        ? Figures.finePercent(error.asDouble())
        : Figures.percent(error.asDouble());
  }
}
