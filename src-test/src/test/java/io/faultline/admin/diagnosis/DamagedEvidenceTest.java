package io.faultline.admin.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.workload.AssumedWorkloads;
import io.faultline.admin.advise.workload.Guess;
import io.faultline.admin.advise.workload.PastedMachine;
import io.faultline.admin.advise.workload.Symptom;
import io.faultline.admin.pasted.PastedSigns;
import io.faultline.config.ConfigError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded changes to all stored evidence. */
@Tag("integration")
class DamagedEvidenceTest {
  private static final int SEEDS = Integer.getInteger("faultline.test.seeds", 2);

  @TempDir Path directory;

  static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(EvidenceFiles.ROOT)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> !file.endsWith("README.md"))
          .sorted()
          .toList();
    }
  }

  /** Empty if the input is refused, which must name the file in one line. */
  private Optional<Diagnosis> diagnose(byte[] bytes) throws IOException {
    Path file = Files.write(directory.resolve("pasted"), bytes);
    try {
      Diagnosis diagnosis = EvidenceFiles.diagnose(List.of(file));
      assertThat(EvidenceFiles.words(diagnosis)).doesNotContainPattern("NaN|Infinity|\\p{Cc}");
      assertThat(
              diagnosis.state() != State.UNDECIDED
                  || diagnosis.command().isPresent()
                  || !diagnosis.remedy().isEmpty())
          .isTrue();
      return Optional.of(diagnosis);
    } catch (ConfigError e) {
      assertThat(e.getMessage()).contains(file.toString()).hasLineCount(1);
      return Optional.empty();
    }
  }

  private Optional<Diagnosis> diagnose(String text) throws IOException {
    return diagnose(text.getBytes(StandardCharsets.UTF_8));
  }

  private State state(String text) throws IOException {
    return diagnose(text).map(Diagnosis::state).orElse(State.UNDECIDED);
  }

  @ParameterizedTest
  @MethodSource("files")
  void anotherEncodingGivesTheSameDiagnosis(Path file) throws IOException {
    String text = Files.readString(file);
    Optional<Diagnosis> expected = diagnose(text);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(("\ufeff" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE));
    }

    assertThat(diagnose(packed.toByteArray())).isEqualTo(expected);
    assertThat(diagnose(text.replaceAll("(?m)^", "> "))).isEqualTo(expected);
    assertThat(diagnose("```\n" + text.replace(' ', '\u00a0') + "\n```\n")).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("files")
  void aCutOrReorderedFileGivesTheSameOrAWeakerDiagnosis(Path file) throws IOException {
    String text = Files.readString(file);
    Set<State> allowed = sameOrWeaker(file, text);
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(31L * text.hashCode() + seed);
      int cut = random.nextInt(text.length() + 1);
      List<String> lines = new ArrayList<>(text.lines().toList());
      if (lines.size() > 1) {
        int first = random.nextInt(lines.size() - 1);
        Collections.shuffle(lines.subList(first, Math.min(lines.size(), first + 4)), random);
      }

      List<String> forms =
          List.of(text.substring(0, cut), text.substring(cut), String.join("\n", lines));
      buildExperiments(forms.get(random.nextInt(forms.size())));
      for (String damaged : forms) {
        assertThat(state(damaged))
            .as("seed %d, cut at %d, %d characters", seed, cut, damaged.length())
            .isIn(allowed);
      }
    }
  }

  /** A refusal must be about the text, and never about a key that was assumed. */
  private static void buildExperiments(String text) {
    PastedMachine machine;
    try {
      machine =
          PastedMachine.ofTexts(Map.of(Path.of("damaged.txt"), text), Optional.empty(), false);
      machine.reader().read();
    } catch (ConfigError e) {
      assertThat(e.getMessage()).startsWith("damaged.txt").hasLineCount(1);
      return;
    }
    AssumedWorkloads workloads = machine.workloads().orElseThrow();
    if (workloads.symptom() != Symptom.NONE) {
      for (Guess guess : Guess.ALL) {
        assertThat(workloads.variant(workloads.symptom(), guess, 1).reader().read().processes())
            .isNotEmpty();
      }
    }
  }

  /** A part of a log may have only an earlier kill, and a part of a series only its calm rows. */
  private Set<State> sameOrWeaker(Path file, String text) throws IOException {
    Set<State> states = EnumSet.of(state(text), State.UNDECIDED);
    List<KillReport> kills =
        diagnose(text).isEmpty()
            ? List.of()
            : PastedSigns.of(List.of(file), experiment -> new Signs()).signs().kills();
    for (KillReport kill : kills) {
      Signs alone = new Signs();
      alone.add(kill);
      states.add(Diagnosis.of(alone).state());
    }
    if (kills.isEmpty()) {
      states.add(State.HEALTHY);
    }
    if (states.contains(State.CGROUP_SWAP_LIMIT)
        || kills.stream().anyMatch(kill -> kill.by() == KillReport.By.KERNEL_FOR_CGROUP)) {
      states.add(State.CGROUP_MEMORY_LIMIT);
    }
    return states;
  }

  @ParameterizedTest
  @MethodSource("files")
  void aScrambledFileGivesAnAnswerOrAClearError(Path file) throws IOException {
    String text = Files.readString(file);
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(31L * text.hashCode() + seed);
      List<String> odd = List.of("0", "-1", "9".repeat(15), "9".repeat(30), "\u009b");
      String changed =
          Pattern.compile("\\d+")
              .matcher(text)
              .replaceAll(
                  number ->
                      random.nextInt(20) == 0
                          ? odd.get(random.nextInt(odd.size()))
                          : number.group());
      List<String> lines = new ArrayList<>(changed.lines().toList());
      if (seed % 2 == 1) {
        Collections.shuffle(lines, random);
      }

      diagnose(String.join("\n", lines))
          .ifPresent(found -> assertThat(found.json()).containsKey("state"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cgroup-oom-swap-max-0",
        "global-oom-tmpfs",
        "no-swap-thrash",
        "oomd-pressure-kill",
        "zram-incompressible-hang"
      })
  void theOrderOfFilesDoesNotMatter(String incident) throws IOException {
    List<Path> files = new ArrayList<>(EvidenceFiles.named("incidents/" + incident));
    files.removeIf(Files::isDirectory);
    Diagnosis expected = EvidenceFiles.diagnose(files);
    for (int seed = 0; seed < SEEDS; seed++) {
      Collections.shuffle(files, new Random(seed));
      List<Path> renamed = new ArrayList<>();
      for (Path file : files) {
        renamed.add(
            Files.copy(
                file, directory.resolve(seed + "-" + renamed.size() + "-" + file.getFileName())));
      }

      assertThat(EvidenceFiles.diagnose(renamed).json()).isEqualTo(expected.json());
    }
  }
}
