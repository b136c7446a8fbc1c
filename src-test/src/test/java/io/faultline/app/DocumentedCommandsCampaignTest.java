package io.faultline.app;

import static io.faultline.app.DocumentedPage.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.app.DocumentedPage.Command;
import io.faultline.app.DocumentedPage.Kind;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the commands of each {@link DocumentedPage} into a shell, in a folder that looks like a
 * built checkout. {@code -Dfaultline.test.long=true} adds those that take minutes, and {@code
 * -Dfaultline.test.pages=REGEX} chooses pages by their paths. Needs valgrind and gcc.
 */
@Tag("campaign")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class DocumentedCommandsCampaignTest {

  private static final boolean LONG = Boolean.getBoolean("faultline.test.long");
  private static final String PAGES = System.getProperty("faultline.test.pages", ".*");

  private static final String LAUNCHER =
      """
      #!/bin/sh
      for word; do
        [ "$before" != --class-path ] || TESTED_CLASSES=$TESTED_CLASSES:$word
        before=$word
      done
      exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=$TESTED_TIER $FAULTLINE_JAVA_OPTS \\
        -Dfaultline.home="$PWD" -cp "$TESTED_CLASSES" io.faultline.app.Main "$@"
      """;

  private final ExecutorService shells = Executors.newFixedThreadPool(2);

  @TempDir private Path directory;

  @AfterEach
  void noShellAndNoLinkIsLeft() throws IOException {
    shells.shutdownNow();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link); // JUnit would warn of each
      }
    }
  }

  @TestFactory
  List<DynamicTest> everyCommandRunsAsItIsWritten() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (DocumentedPage page : DocumentedPage.all()) {
      if (page.name().matches(PAGES) && !chosen(page).isEmpty()) {
        Future<Typed> shell = shells.submit(() -> typed(page));
        tests.add(
            dynamicTest(
                page.name(),
                () -> assertThat(shell.get().exitCode()).as("%s", shell.get().err()).isZero()));
      }
    }
    assertThat(tests).isNotEmpty();
    return tests;
  }

  @Test
  void aCommandThatFailsFailsItsPage() throws Exception {
    Typed typed = typed(DocumentedPage.of("wrong", "```sh\n./faultline run --no\ntrue\n```\n"));

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains("+ ./faultline run --no");
  }

  private static List<String> chosen(DocumentedPage page) {
    return page.commands().stream()
        .filter(command -> command.kind() == Kind.QUICK || (LONG && command.kind() == Kind.LONG))
        .map(Command::line)
        .toList();
  }

  private Typed typed(DocumentedPage page) throws Exception {
    Path folder = checkout(page);
    Path script = Files.write(folder.resolve(".typed"), chosen(page));
    Path out = folder.resolve(".out");
    Path err = folder.resolve(".err");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-eux", script.toString())
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    Map<String, String> environment = builder.environment();
    environment.put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
    environment.put("TESTED_CLASSES", System.getProperty("java.class.path", ""));
    environment.put("TESTED_TIER", LONG ? "4" : "1"); // optimizing pays only in long runs
    environment.put(Program.KEY_STORE_PASSWORD, Program.PASSWORD);
    Process shell = builder.start();
    try {
      shell.getOutputStream().close();
      assertThat(shell.waitFor(LONG ? 360 : 30, TimeUnit.MINUTES)).as("%s ends", page).isTrue();
      return new Typed(shell.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }

  private Path checkout(DocumentedPage page) throws IOException, URISyntaxException {
    Path folder = Files.createDirectories(directory.resolve(page.name()));
    for (String linked : List.of("docs", "src-test", "tools")) {
      Files.createSymbolicLink(folder.resolve(linked), CHECKOUT.resolve(linked));
    }
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve("actors/target/quick")).resolve("classes"),
        Path.of(
            ReadaheadHeuristic.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("faultline"), LAUNCHER),
        PosixFilePermissions.fromString("rwx------"));
    for (Map.Entry<String, String> file : page.files().entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    return folder;
  }
}
