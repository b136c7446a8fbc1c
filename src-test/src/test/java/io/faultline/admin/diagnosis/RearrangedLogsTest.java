package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.pasted.PastedSigns;
import io.faultline.config.ConfigError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded changes to the layout of all stored logs. None may give another cause or victim. */
@Tag("integration")
class RearrangedLogsTest {
  private static final int SEEDS = Integer.getInteger("faultline.test.seeds", 2);
  private static final Pattern OF_KILL =
      Pattern.compile(
          "Kill(?:ed)? (?:process|/|')|oom-kill[:']|SIGTERM to|conditions met|allocation failure");

  /** The parts of a prefix. # stands for the number of the line. */
  private static final List<String> FIELDS =
      List.of(
          "web-1:",
          "node7 |",
          "[pod/agent-x]",
          "#",
          "(#)",
          "INFO",
          "stdout F",
          "{job=\"k\"}",
          "seq=#",
          "2026-12-28T09:00:00.5Z",
          "2026/12/28 09:00:00",
          "<4>1 2026-12-28T09:00:00Z h - - -");

  private static List<Path> logs = List.of();

  @TempDir Path directory;

  private record Answer(State state, String victim, boolean inCgroup) {
    static Answer of(Signs signs) {
      Diagnosis found = Diagnosis.of(signs);
      return new Answer(
          found.state(),
          found.kill().map(KillReport::victim).orElse(""),
          found.cgroup().isPresent());
    }

    /**
     * A reached limit is weaker than what filled it. systemd names a unit without the path of its
     * cgroup.
     */
    boolean isAtMost(Answer full) {
      return (victim.isEmpty() || victim.equals(full.victim) || full.victim.endsWith("/" + victim))
          && (state == full.state
              || state == State.UNDECIDED
              || (state == State.CGROUP_MEMORY_LIMIT
                  && full.inCgroup
                  && full.state != State.DAEMON_KILL));
    }
  }

  /** Wrapped files are left out, because their lines are not whole messages. */
  @BeforeAll
  static void findLogs() throws IOException {
    logs = new ArrayList<>();
    for (String name : List.of("evidence", "trial", "awkward")) {
      try (Stream<Path> all = Files.walk(EvidenceFiles.ROOT.resolveSibling(name))) {
        for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
          if (!file.toString().matches(".*(README|wrapped|status|terminal).*")
              && OF_KILL.matcher(Files.readString(file)).find()) {
            logs.add(file);
          }
        }
      }
    }
  }

  static List<Path> logs() {
    return logs;
  }

  private Signs read(List<String> lines) throws IOException {
    Path file = Files.write(directory.resolve("pasted"), lines);
    try {
      return PastedSigns.of(List.of(file), experiment -> new Signs()).signs();
    } catch (ConfigError e) {
      assertThat(e.getMessage()).contains(file.toString()).hasLineCount(1);
      return new Signs();
    }
  }

  private static List<Random> seeds(List<String> lines) {
    return IntStream.range(0, SEEDS)
        .mapToObj(seed -> new Random(lines.hashCode() + 1_000_003L * seed))
        .toList();
  }

  private static String start(List<String> lines) {
    return lines.stream().limit(3).collect(Collectors.joining("\n"));
  }

  private static List<String> prefixed(List<String> lines, Random random) {
    String prefix =
        random
            .ints(1 + random.nextInt(3), 0, FIELDS.size())
            .mapToObj(field -> FIELDS.get(field) + (random.nextBoolean() ? " " : "\t"))
            .collect(Collectors.joining());
    return IntStream.range(0, lines.size())
        .mapToObj(i -> prefix.replace("#", Integer.toString(i)) + lines.get(i))
        .toList();
  }

  private static List<String> exported(List<String> lines, Random random) {
    List<String> formats =
        List.of(
            "web,\"%1$s\"",
            "\"%1$s\";\"web\";4",
            "7,\"%1$s\",warning",
            "{\"host\":\"web\",\"line\":\"%2$s\",\"level\":4}",
            "  {\n    \"labels\": {\"job\": \"k\"},\n    \"body\": \"%2$s\"\n  },",
            "[\"1798365731677160000\",\"%2$s\"],");
    String format = formats.get(random.nextInt(formats.size()));
    return lines.stream()
        .map(
            line ->
                format.formatted(
                    line.replace("\"", "\"\""),
                    line.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t")))
        .toList();
  }

  private static List<String> wrapped(List<String> lines, Random random) {
    int width = 70 + random.nextInt(70);
    boolean atWords = random.nextBoolean();
    boolean stripped = random.nextBoolean();
    Pattern piece =
        Pattern.compile(atWords ? ".{1," + width + "}(?: +|$)|\\S+ *" : ".{1," + width + "}");
    return lines.stream()
        .flatMap(line -> piece.matcher(line).results())
        .map(found -> stripped ? found.group().stripTrailing() : found.group())
        .toList();
  }

  private static List<String> reversed(List<String> lines) {
    List<String> copy = new ArrayList<>(lines);
    Collections.reverse(copy);
    return copy;
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  @ParameterizedTest
  @MethodSource("logs")
  void oneChangeOfTheLayoutGivesTheSameAnswer(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    Answer expected = Answer.of(read(lines));
    List<List<String>> forms = new ArrayList<>(List.of(reversed(lines), joined(lines, lines)));
    for (Random random : seeds(lines)) {
      forms.addAll(
          List.of(prefixed(lines, random), exported(lines, random), wrapped(lines, random)));
    }

    for (List<String> form : forms) {
      assertThat(Answer.of(read(form))).as("%s", start(form)).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @MethodSource("logs")
  void severalChangesGiveTheSameOrAWeakerAnswer(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    Answer expected = Answer.of(read(lines));
    for (Random random : seeds(lines)) {
      List<UnaryOperator<List<String>>> changes =
          new ArrayList<>(
              List.of(
                  text -> prefixed(text, random),
                  text -> wrapped(text, random),
                  text -> random.nextBoolean() ? reversed(text) : text));
      Collections.shuffle(changes, random);
      List<String> form = lines;
      for (UnaryOperator<List<String>> change : changes) {
        form = change.apply(form);
      }

      assertThat(Answer.of(read(form)))
          .as("%s", start(form))
          .matches(found -> found.isAtMost(expected), "at most " + expected);
    }
  }

  /** The lines that name victims stay, because a log without them has other kills. */
  @ParameterizedTest
  @MethodSource("logs")
  void aFilteredLogGivesTheSameOrAWeakerAnswer(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    Answer expected = Answer.of(read(lines));
    for (Random random : seeds(lines)) {
      List<String> words =
          Stream.of("oom", "emory", "swap", "anon", "free", "pages", "Node", "kB", "0 ")
              .filter(word -> random.nextInt(3) == 0)
              .toList();
      List<String> form =
          lines.stream()
              .filter(
                  line -> OF_KILL.matcher(line).find() || words.stream().anyMatch(line::contains))
              .toList();

      assertThat(Answer.of(read(form)))
          .as("%s %s", words, start(form))
          .matches(found -> found.isAtMost(expected), "at most " + expected);
    }
  }

  @Test
  void bootsKeepTheirOrderBeforeALogWithTheNewestLineFirst() throws IOException {
    Path awkward = EvidenceFiles.ROOT.resolveSibling("awkward");
    List<String> form =
        joined(
            Files.readAllLines(awkward.resolve("two-boots.log")),
            Files.readAllLines(awkward.resolve("grafana-newest-first.txt")));

    assertThat(Answer.of(read(form)).victim()).isEqualTo("api");
  }

  @ParameterizedTest
  @MethodSource("logs")
  void twoLogsInOneFileDoNotMixTheirReports(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    for (Random random : seeds(lines)) {
      List<String> other = Files.readAllLines(logs.get(random.nextInt(logs.size())));
      List<Answer> expected = List.of(Answer.of(read(lines)), Answer.of(read(other)));
      List<String> form = joined(lines, other);

      assertThat(Answer.of(read(form)))
          .as("%s", start(form))
          .matches(found -> expected.stream().anyMatch(found::isAtMost), "one of " + expected);
    }
  }
}
