package io.faultline.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If an example of the training fails, the launcher silently runs without its archive. */
@Tag("integration")
class TrainingTest {

  @Test
  void everyExampleSucceedsAndLeavesNoFile(@TempDir Path directory) throws Exception {
    ProcessBuilder builder = Program.builder(List.of(), "kills.log");
    Collections.replaceAll(builder.command(), Main.class.getName(), Training.class.getName());

    Process training = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(training.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(training.waitFor()).as(output).isZero();
    assertThat(output).contains("pswpin", "sweep training: 2 runs, 0 failed", "api.service");
    assertThat(directory).isEmptyDirectory();
  }
}
