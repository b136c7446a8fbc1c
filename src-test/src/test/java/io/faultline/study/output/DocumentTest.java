package io.faultline.study.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.Block.Notes;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.runs.CheckedReplays;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DocumentTest {
  @Test
  void everyFormatShowsEveryBlockAndEscapesIt() {
    Document document =
        Document.of(
            Sentences.of("<b>é"),
            Section.of(
                "Title",
                new Notes(List.of("note")),
                new TextTable().left("name").right("n").row("<b>", 17)),
            Section.of("Empty", new TextTable()),
            new Block.Command(List.of("echo", "a b")));
    for (Renderer format :
        List.of(Terminal.UNBOUNDED, new Markdown(), new Mail(), new Html("", ""))) {
      assertThat(format.render(document))
          .containsSubsequence("Title", "note", "17", "echo 'a b'")
          .doesNotContain("Empty");
    }
    assertThat(new Html("<b>", "").render(document)).doesNotContain("<b>");
    assertThat(new Markdown().render(document)).contains("| \\<b> | 17 |");
    assertThat(new Mail().render(document)).isASCII();
  }

  @Test
  void aScreenDropsWhatIsOptionalButNeverAWarning() {
    String warnings = "killed\n".repeat(30);
    assertThat(
            new Screen()
                .ifRoom(Sentences.of("detail"))
                .always(Sentences.of(warnings))
                .document()
                .text())
        .isEqualTo(warnings);
    assertThat(
            new Screen()
                .ifRoom(Sentences.of(warnings))
                .gap()
                .ifRoom(Sentences.of("detail"))
                .document()
                .text())
        .isEqualTo("detail\n");
  }

  @Test
  void evidenceNamesWhatNoRecordingCovers() {
    Experiment idleCpus = ExperimentReader.of("sequential").set("machine.cpus=16").read();
    ExperimentReader nineTasks = ExperimentReader.of("mixed").set("processes.p2.copies=8");
    Experiment eightCpus = nineTasks.set("machine.cpus=8").read();
    Experiment old =
        nineTasks.set("machine.cpus=9").set("kernel=\"5.8\"").set("machine.cpu.model=guest").read();
    assertThat(CheckedReplays.evidence(List.of(idleCpus, eightCpus), 1).line())
        .isEqualTo("Evidence: assumed workload, 1 seed.");
    assertThat(CheckedReplays.evidence(List.of(eightCpus, old), 3).line())
        .isEqualTo(
            "Evidence: assumed workload, 3 seeds; not validated: over 8 busy CPUs, Linux 5.8;"
                + " CPU model guest ignores caches, so use machine.cpu.model=server.");
  }

  @Test
  void evidenceStatesTheAccuracyOfAPhysicalCpuModel() {
    ExperimentReader reader =
        ExperimentReader.of("mixed").set("processes.p2.copies=8").set("machine.cpus=9");
    assertThat(Evidence.of(reader.set("machine.cpu.model=server").read()).line())
        .isEqualTo(
            "Evidence: assumed workload, 1 seed; CPU model fitted to published tables, contended"
                + " throughput only good to a factor of two.");
    assertThat(Evidence.of(reader.set("machine.cpu.model=desktop").read()).line())
        .contains("assumed from published tables");
  }

  @Test
  void storedEvidenceWithoutCpuModelsKeepsItsLine() throws IOException {
    String stored =
        """
        {"workload": "assumed", "seeds": 2, "manyBusyCpus": true, "unrecordedReleases": []}
        """;
    assertThat(new ObjectMapper().readValue(stored, Evidence.class).line())
        .isEqualTo("Evidence: assumed workload, 2 seeds; not validated: over 8 busy CPUs.");
  }
}
