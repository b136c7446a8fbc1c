package io.faultline.app.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordFileTest {

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true"})
  void aByteOrderMarkIsNoPartOfThePassword(Charset charset, boolean mark, @TempDir Path directory)
      throws IOException {
    String text = (mark ? "\uFEFF" : "") + " pass wörd\r\n";
    Path file = Files.writeString(directory.resolve("password"), text, charset);

    assertThat(NodeCommand.password(file.toString())).isEqualTo(" pass wörd");
  }
}
