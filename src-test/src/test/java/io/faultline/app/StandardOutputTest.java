package io.faultline.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Where what is printed goes. */
@DisabledOnOs(OS.WINDOWS)
@Tag("integration")
class StandardOutputTest {

  /** As {@code head} does; the program still waits for its input then. */
  @Test
  void whoLeavesBeforeTheEndIsToldNothing() throws Exception {
    Process process = Program.builder(List.of(), "run", "-").start();
    process.getInputStream().close();
    try (OutputStream input = process.getOutputStream()) {
      Files.copy(Path.of("src/test/resources/traces/page-list.txt"), input);
    }

    String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(said).doesNotContain("cannot be written to");
    assertThat(process.waitFor()).isEqualTo(141);
  }
}
