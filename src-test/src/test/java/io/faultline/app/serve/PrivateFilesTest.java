package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.runs.ResultCache;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Even with the token, no answer quotes a hidden file or one that is not an input. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PrivateFilesTest {

  private static final String SECRET = "hunter2";
  private static final String MIXED =
      "include classpath(\"io/faultline/config/presets/mixed.conf\")\n";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Server server;
  private Path served;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    served = Files.createDirectories(directory.resolve(".above/served"));
    write(".git/a.conf", "# " + SECRET + "\n" + MIXED);
    write(".git/a.trace", "1\n2\n3\n");
    write(".hidden.conf", "# " + SECRET + "\n" + MIXED);
    write(".given/a.conf", MIXED);
    write("plain.conf", MIXED);
    Files.createSymbolicLink(served.resolve("link.conf"), Path.of(".hidden.conf"));
    Files.createSymbolicLink(served.resolve("linked"), served.resolve(".git"));
    Files.createSymbolicLink(served.resolve(".link.conf"), Path.of("plain.conf"));
    Folders folders = new Folders(List.of(served, served.resolve(".given")));
    server = new Server("127.0.0.1", 0, folders, new Limits(2, 1_000_000), () -> ResultCache.NONE);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private Path write(String name, String text) throws IOException {
    Path file = served.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text.replace("\\n", "\n"));
  }

  private String answer(String route, Path source) throws IOException, InterruptedException {
    String query =
        "?x=a&y=b&along=c&baseline=d&metric=e&axis=f&source="
            + URLEncoder.encode(source.toString(), StandardCharsets.UTF_8);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server.address()).resolve("/api/" + route + query))
            .header("Authorization", Owner.authorization(server.address()));
    if (route.equals("advise")) {
      String question = Streams.json(Map.of("source", source.toString()));
      request
          .header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString(question));
    }
    HttpResponse<String> response =
        client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {".hidden.conf", ".git/a.conf", "link.conf", "linked/a.conf", ".link.conf"})
  void aHiddenFileIsNeitherOpenedNorIncluded(String name) throws Exception {
    assertThat(answer("settings", served.resolve(name))).startsWith("403").contains("hidden");
    assertThat(answer("settings", write("e.conf", "include \"" + name + "\""))).startsWith("403");
    assertThat(answer("catalogue", served)).doesNotContain(name, SECRET);
  }

  @ParameterizedTest
  @ValueSource(strings = {".git/a.trace", "linked/a.trace", ".git/missing.trace"})
  void aHiddenTraceIsNotReplayed(String name) throws Exception {
    assertThat(answer("settings", write("e.conf", "processes.p.trace = \"" + name + "\"")))
        .startsWith("403");
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain.conf", ".given/a.conf"})
  void aServedDirectoryMayBeHiddenItself(String name) throws Exception {
    assertThat(answer("settings", served.resolve(name))).startsWith("200");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pgpass        | db.example.org:5432:prod:app:hunter2-mock-0123456789
          notes.txt     | hunter2 is the password\\nof the database
          kernel.txt    | kernel = 6.1\\nhunter2 = yes
          diary.txt     | hunter2 7.3: readahead\\nhunter2 again
          prod.env      | hunter2_KEY=abc\\nOTHER=hunter2
          keys.json     | {"hunter2": "hunter2"}
          db.properties | hunter2.password=hunter2
          app.conf      | hunter2.password = hunter2\\nseed = hunter2
          broken.conf   | user = hunter2@example.org hunter2 }
          url.conf      | include "https://hunter2@example.org/a"
          subst.conf    | a = ${hunter2}
          people.csv    | name,address\\nhunter2,hunter2 Street\\nb,hunter2 Road
          numbers.txt   | 1\\n2\\n3\\nhunter2
          notes.trace   | hunter2 is the password
          """)
  void aFileThatIsNoInputIsNotQuoted(String name, String text) throws Exception {
    Path file = write("other/" + name, text + "\n");
    String include = "include file(\"" + file + "\")";
    List<Path> sources =
        List.of(
            file,
            write("includes.conf", MIXED + include),
            write("nests.conf", MIXED + "machine { " + include + " }"),
            write("replays.conf", MIXED + "processes.p.trace = \"other/" + name + "\""));
    for (Path source : sources) {
      for (String route : List.of("settings", "run", "advise")) {
        assertThat(answer(route, source))
            .as("%s of %s", route, source)
            .startsWith("400")
            .contains(name, "faultline run")
            .doesNotContain(SECRET);
      }
    }
    assertThat(answer("catalogue", served)).doesNotContain(SECRET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          summary.json    | {"experiment": "hunter2"}
          summary.json    | hunter2
          curve.json      | {"lines": [{"name": "hunter2"}]}
          curve.json      | {"map": {"hunter2": "hunter2", "panels": "hunter2"}}
          compare.json    | {"metrics": [{"name": "hunter2"}]}
          table.json      | {"rows": [{"hunter2": 1}]}
          reproduce.json  | {"cells": ["hunter2"]}
          results.csv     | hunter2,b\\nhunter2,2
          results.csv     | hunter2,hunter2\\n1,2,hunter2
          status.json     | {"hunter2": "hunter2", "points": "hunter2"}
          timed.csv       | hunter2,b\\nhunter2,2
          experiment.conf | hunter2 = 1
          """)
  void anotherProgramsResultsAreNotQuoted(String name, String text) throws Exception {
    Path directory = Files.createTempDirectory(served, "results");
    write(directory.resolve(name).toString(), text + "\n");
    for (String route : "work progress sweep along map validation settings".split(" ", -1)) {
      assertThat(answer(route, directory)).as(route).doesNotContain(SECRET);
    }
  }

  @Test
  void aMistakeInAnExperimentIsStillShown() throws Exception {
    write("drive.conf", "devices.extra.model = nvme");
    write("pages.txt", "1\n2\n3\n");
    String valid = MIXED + "include \"drive.conf\"\nprocesses.p.trace = pages.txt\n";
    assertThat(answer("settings", write("mine.conf", valid))).startsWith("200");
    assertThat(answer("settings", write("mine.conf", valid + "machine.cpsu = 2")))
        .contains("line 4", "cpsu");
    assertThat(answer("settings", write("mine.trace", "1\n2\n3\nfour\n"))).contains("four");
  }
}
