package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.memory.OutOfMemory;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Interleaving;
import io.faultline.config.Order;
import io.faultline.config.Seeds;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.TracedFiles;
import io.faultline.study.report.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Renames all parts of random experiments, and compares every number of the summary. It takes the
 * options of {@link RandomExperimentTest}.
 */
class RenamingTest {

  private static final SpareRuntimes SPARES = new SpareRuntimes();
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @AfterAll
  static void closeRuntimes() {
    SPARES.close();
  }

  static LongStream firstSeeds() {
    return RandomExperimentTest.firstSeeds().filter(seed -> seed % 2 == 0);
  }

  static LongStream furtherSeeds() {
    return RandomExperimentTest.furtherSeeds().filter(seed -> seed % 4 == 0);
  }

  @Tag("integration")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("firstSeeds")
  void renamingChangesNoResult(long seed) {
    String text = RandomExperiment.text(seed);
    Experiment drawn = CheckedRun.read(text);
    text += drawn.order().byNames() ? "order = seed\n" : "";
    text += drawn.interleaving() instanceof Interleaving.Parallel ? "interleaving = fifo\n" : "";
    String renamed = renamed(text, seed);

    assertThat(renamed).isNotEqualTo(text);
    assertThat(numbers(renamed))
        .as("seed %d:%n%s", seed, renamed)
        .containsExactlyInAnyOrderElementsOf(numbers(text));
  }

  @Tag("random")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("furtherSeeds")
  void renamingChangesNoFurtherResult(long seed) {
    renamingChangesNoResult(seed);
  }

  @Test
  void renamingDoesChangeAResultInTheOrderOfNames() {
    String text = ExperimentReader.of("shared-counter").orderedByDefault(Order.NAMES).stated();

    assertThat(numbers(renamed(text, 1))).isNotEqualTo(numbers(text));
  }

  /** Gives each name a random prefix, except for those whose order is documented. */
  private static String renamed(String text, long seed) {
    Experiment experiment = CheckedRun.read(text);
    Set<String> names = new TreeSet<>();
    experiment.groups().forEach(group -> names.add(group.name()));
    names.removeIf(name -> name.startsWith("kubepods"));
    experiment.objects().forEach(object -> names.add(object.name()));
    experiment.files().forEach(file -> names.add(file.name()));
    experiment.builds().forEach(build -> names.add(build.name()));
    experiment.swapoffs().forEach(swapoff -> names.add(swapoff.name()));
    experiment.memoryReclaims().forEach(write -> names.add(write.name()));
    experiment.senpais().forEach(senpai -> names.add(senpai.name()));
    experiment.swapAreas().forEach(area -> names.add(area.name()));
    for (var process : experiment.processes()) {
      names.add(process.name());
      if (process.trace().isEmpty()) {
        process.vmas().forEach(vma -> names.add(vma.name()));
        process.tasks().forEach(task -> names.add(task.name()));
      }
    }
    if (experiment.processes().stream().allMatch(each -> TracedFiles.charged(each).isEmpty())) {
      experiment.devices().forEach(device -> names.add(device.name()));
    }
    for (SwapAreaSpec area : experiment.swapAreas()) {
      if (area.priority().isEmpty()) {
        names.remove(area.name());
      }
    }
    List<String> stems = names.stream().map(name -> name.replaceFirst("-.*", "")).toList();
    return Pattern.compile(
            "(?<![\\w/-]|requests\\.|containers\\.|time-unit = )("
                + String.join("|", stems)
                + ")\\b")
        .matcher(text)
        .replaceAll(name -> "n" + (Seeds.derive(seed, name.group()) >>> 54) + "_" + name.group());
  }

  /** Each number with its path. The elements of a list count in any order. */
  private static List<String> numbers(String text) {
    List<String> numbers = new ArrayList<>();
    try {
      Summary summary = Summary.of(new Machine(CheckedRun.read(text)).run(SPARES), 0);
      collect("", MAPPER.valueToTree(summary), numbers);
    } catch (MachineFailure e) {
      assertThat(e).hasCauseInstanceOf(OutOfMemory.class);
    }
    return numbers.stream().map(line -> line.replaceAll("n[0-9]+_", "")).sorted().toList();
  }

  private static void collect(String path, JsonNode node, List<String> numbers) {
    if (node.isNumber()) {
      numbers.add(path + " = " + (node.isIntegralNumber() ? node : "" + node.floatValue()));
    } else if (node.isArray()) {
      node.forEach(element -> collect(path + "[]", element, numbers));
    } else {
      node.properties().forEach(it -> collect(path + "." + it.getKey(), it.getValue(), numbers));
    }
  }
}
