package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.serve.Folders.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The menu separates what the server will run from the files that it cannot open. */
@Tag("integration")
class CatalogueTest {

  private static final String MIXED =
      "include classpath(\"io/faultline/config/presets/mixed.conf\")\n";

  @Test
  void onlyWhatCanBeRunIsOffered(@TempDir Path folder) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("a.conf"), "# My laptop\n" + MIXED);
    Files.writeString(folder.resolve("b.conf"), "include \"part.conf\"\n" + MIXED);
    Path part = Files.writeString(folder.resolve("part.conf"), "no-such-key = 1");
    Files.writeString(folder.resolve("broken.conf"), "machine {");
    Files.writeString(folder.resolve("sweep.conf"), "base = mixed\naxes { seed = [1, 2] }");
    Files.writeString(folder.resolve("long.conf"), MIXED + "processes.p2.tasks.rnd.passes = 100");
    Files.writeString(folder.resolve("racing.conf"), MIXED + "interleaving = parallel");
    try (Catalogue catalogue = new Catalogue(new Folders(List.of(folder)), new Limits(1, 50_000))) {
      List<Entry> entries = catalogue.entries();
      assertThat(entries)
          .extracting(Entry::source)
          .contains("mixed", "pod-with-swap", "contention/late-scan", "servers/tar-limit")
          .doesNotContain("tebibyte", "mixed-large");
      assertThat(entries)
          .filteredOn(entry -> entry.kind().equals("map"))
          .extracting(Entry::source)
          .containsExactly("breakdown");
      assertThat(ownDescriptions(entries)).containsExactly("My laptop");
      assertThat(entries)
          .filteredOn(entry -> entry.kind().equals("invalid"))
          .map(entry -> folder.relativize(Path.of(entry.source())).toString())
          .containsExactly(
              "b.conf", "broken.conf", "long.conf", "part.conf", "racing.conf", "sweep.conf");
      assertThat(entries)
          .extracting(Entry::description)
          .anyMatch(reason -> reason.contains("broken.conf line 1: not HOCON"))
          .anyMatch(reason -> reason.contains("--max-accesses"));

      Files.writeString(part, "seed = 2");
      assertThat(ownDescriptions(catalogue.entries()))
          .containsExactly("My laptop", "2 processes on Linux 6.1 with 1 GiB of RAM.");
    }
  }

  private static List<String> ownDescriptions(List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.kind().equals("experiment"))
        .map(Entry::description)
        .toList();
  }
}
