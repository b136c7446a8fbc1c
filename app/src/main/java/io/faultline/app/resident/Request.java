package io.faultline.app.resident;

import io.faultline.app.console.Progress;
import io.faultline.study.output.Terminal;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A command that a launcher has submitted.
 *
 * @param client the launcher's process ID
 * @param merged whether standard output and standard error are the same file
 * @param properties the system properties that describe the terminal
 */
record Request(
    long client, boolean merged, Map<String, String> properties, List<String> arguments) {

  /** Reads words that each end with a zero byte, and decodes them as the JVM does its arguments. */
  static Request read(Path file) throws IOException {
    Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    List<String> words = List.of(new String(Files.readAllBytes(file), charset).split("\0", -1));
    return new Request(
        Long.parseLong(words.get(0)),
        Boolean.parseBoolean(words.get(1)),
        Map.of(
            Progress.TERMINAL, words.get(2),
            Terminal.SCREEN, words.get(3),
            Terminal.COLUMNS, words.get(4)),
        words.subList(5, words.size() - 1));
  }
}
