package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.faultline.app.Typed;
import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.ResultCache;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Questions in the web UI: the guards of their route, and that they equal the command line. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated
class InquiryTest {

  private static final String TINY =
      """
      kernel = "6.12"
      machine { memory = 4MiB, cpus = 1 }
      groups.db {}
      devices.ssd.model = sata-ssd
      swap.s { device = ssd, size = 4MiB }
      processes.db { group = db, vmas.v.pages = 100, tasks.t { vma = v, pattern = random } }
      """;
  private static final String JSON_TYPE = "Content-Type: application/json";
  private static final String PREVIEW = Gate.POSTED + "?preview";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Limits limits = new Limits(1, 1_000_000_000);
  private Server server;
  private Folders folders;
  private Path named;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    named = Files.createDirectory(directory.resolve("named"));
    Files.writeString(directory.resolve("outside.conf"), TINY);
    Files.writeString(named.resolve("includes.conf"), "include \"../outside.conf\"");
    Files.writeString(named.resolve("tiny.conf"), TINY);
    Files.writeString(
        named.resolve("endless.conf"), TINY + "processes.db.tasks.t.passes = 9000000");
    Files.writeString(
        named.resolve("too-long.conf"), TINY + "processes.db.tasks.t.passes = 20000000");
    folders = new Folders(List.of(named));
    server = new Server("127.0.0.1", 0, folders, limits, () -> ResultCache.NONE);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private Socket send(String start, String headers, String body) throws IOException {
    Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(server.address()).getPort());
    socket.setSoTimeout(60_000);
    String all = "Authorization: " + Owner.authorization(server.address()) + ";" + headers;
    String head = start + " HTTP/1.1\r\nConnection: close\r\n" + all.replace(";", "\r\n");
    socket.getOutputStream().write((head + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private Socket post(String path, Object question) throws IOException {
    String body = question instanceof String text ? text : Streams.json(question);
    int length = body.getBytes(StandardCharsets.UTF_8).length;
    return send(
        "POST " + path, "Host: localhost;" + JSON_TYPE + ";Content-Length: " + length, body);
  }

  private static BufferedReader lines(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  private String answer(String path, Object question) throws IOException {
    try (Socket socket = post(path, question)) {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aRepeatedKeyIsRefused() throws IOException {
    assertThat(answer(PREVIEW, "{\"source\": \"mixed\", \"source\": \"random\"}"))
        .startsWith("HTTP/1.1 400")
        .contains("each at most once");
  }

  private Map<String, Object> about(String file) {
    return Map.of("source", named + "/" + file);
  }

  private static Map<String, Object> pasting(String name, String text) {
    return Map.of("files", List.of(new Posted.Text(name, text)));
  }

  @ParameterizedTest
  @CsvSource({
    "POST /api/advise, Host: other.example;Content-Type: application/json;Content-Length: 9, 403",
    "POST /api/advise, Host: localhost;Origin: http://other.example;Content-Length: 9, 403",
    "POST /api/advise, Host: localhost;Sec-Fetch-Site: cross-site;Content-Length: 9, 403",
    "POST /api/advise, Host: localhost;Content-Type: text/plain;Content-Length: 9, 415",
    "POST /api/advise, Host: localhost;Content-Type: application/x-www-form-urlencoded;Content-Length: 9, 415",
    "POST /api/advise, Host: localhost;Content-Length: 9, 415",
    "POST /api/advise, Host: localhost;Content-Type: application/json;Transfer-Encoding: chunked, 411",
    "POST /api/advise, Host: localhost;Content-Type: application/json;Content-Length: 1048577, 413",
    "POST /api/advise, Host: localhost;Content-Type: application/json;Content-Length: 9000000000, 413",
    "POST /api/run, Host: localhost;Content-Type: application/json;Content-Length: 9, 400",
    "OPTIONS /api/advise, Host: localhost, 400",
    "GET /api/advise, Host: localhost, 400"
  })
  void aRequestIsRefusedBeforeItsBodyIsSent(String start, String headers, int status)
      throws IOException {
    try (Socket socket = send(start, headers, "")) {
      assertThat(lines(socket).readLine()).startsWith("HTTP/1.1 " + status);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | choose a workload
          null | must be a JSON object
          {"source": | must be a JSON object
          {"source": "raspberry-pi", "thisMachine": true} | must be a JSON object
          {"source": "raspberry-pi", "goal": "cheap"} | must be fast, responsive or small
          {"source": "raspberry-pi", "process": "db"} | no such process
          {"files": [null]} | needs a name and a text
          {"files": [{"name": "../outside.conf", "text": ""}]} | must be a word
          {"files": [{"name": "a b;c", "text": ""}]} | must be a word
          {"files": [{"name": "a", "text": ""}, {"name": "a", "text": ""}]} | are named a
          """)
  void aWrongQuestionGetsItsReason(String body, String why) throws IOException {
    assertThat(answer(Gate.POSTED, body)).startsWith("HTTP/1.1 400").contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "../outside.conf, 403, a path with ..",
    "includes.conf, 403, outside the directories",
    "too-long.conf, 413, use 'faultline advise' instead"
  })
  void aWorkloadBeyondTheFoldersOrTheLimitsIsRefused(String file, int status, String why)
      throws IOException {
    assertThat(answer(Gate.POSTED, about(file))).startsWith("HTTP/1.1 " + status).contains(why);
  }

  @Test
  void tooManyFilesAreRefused() throws IOException {
    List<Posted.Text> files =
        IntStream.rangeClosed(0, Posted.MOST_FILES)
            .mapToObj(number -> new Posted.Text("f" + number, "vm.swappiness = 1"))
            .toList();
    assertThat(answer(PREVIEW, Map.of("files", files))).startsWith("HTTP/1.1 413");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          include "tiny.conf" | is not recognized
          processes.p.trace = "a.trace" | is not recognized
          machine.lru = org.example.Policy | is not recognized
          vm.page-cluster = ${HOME} | ${HOME}
          """)
  void pastedTextIsNoExperiment(String line, String why) throws IOException {
    assertThat(answer(PREVIEW, pasting("a.conf", "vm.swappiness = 10\n" + line)))
        .startsWith("HTTP/1.1 400")
        .contains(why);
  }

  @Test
  void pastedTextIsShownBackAndItsNameIsNotOpened() throws IOException {
    assertThat(Path.of("pom.xml")).exists();
    assertThat(answer(PREVIEW, pasting("pom.xml", "MemTotal: 65536 kB\nvm.swappiness = 7")))
        .contains(
            "64 MiB of memory",
            "{\"file\":\"pom.xml\",\"line\":2,\"key\":\"machine.swappiness\",\"value\":\"7\"}");
    try (Stream<Path> files = Files.list(named)) {
      assertThat(files).hasSize(4);
    }
  }

  @Test
  void aPastedNameLosesWhatAShellWouldObey() throws IOException {
    String pod =
        """
        apiVersion: v1
        metadata: { name: "web $(id)'; <b>" }
        spec: { containers: [ { name: c, resources: { limits: { memory: 64Mi } } } ] }
        """;
    assertThat(answer(PREVIEW, pasting("pod.yaml", pod)))
        .contains("kubelet.pods.web-id-b.limits.memory")
        .doesNotContain("$(", "<b>");
  }

  @Test
  void onlyGoalsThatFitAreOffered() throws IOException {
    assertThat(answer(PREVIEW, Map.of("source", "squeeze-a-service")))
        .contains("\"goal\":\"small\",\"process\":\"service\"", "{\"goal\":\"small\",");
    assertThat(answer(PREVIEW, Map.of("source", "raspberry-pi")))
        .contains("{\"goal\":\"responsive\",\"processes\":[\"server\"]}")
        .doesNotContain("\"goal\":\"small\"");
  }

  @Test
  void theAdviceEqualsThatOfTheCommandLine(@TempDir Path saved) throws IOException {
    String unit = "[Service]\nMemoryMax=3M\n";
    String source = named + "/tiny.conf";
    Posted posted =
        new Posted(source, "small", null, "5", List.of(new Posted.Text("db.service", unit)));
    JsonNode reply = JSON.valueToTree(new Inquiry(posted, folders, limits).run(standing -> {}));
    String file = Files.writeString(saved.resolve("db.service"), unit).toString();
    Typed typed =
        Typed.typed(
            "advise", source, file, "--goal", "small", "--max-pressure", "5", "--format", "json");
    ObjectNode printed = (ObjectNode) JSON.readTree(typed.out());
    JsonNode advice = JSON.readTree(reply.path("advice").toString());
    assertThat(advice.path("commands").path("tryNow").toString()).contains("MemoryHigh=");
    assertThat(advice)
        .isEqualTo(printed.retain(advice.properties().stream().map(Map.Entry::getKey).toList()));
    assertThat(reply.path("command").asText())
        .isEqualTo("faultline advise " + source + " db.service --goal small --max-pressure 5");
  }

  @Test
  void aRecommendationBecomesSettingsOnlyIfTheyGiveTheSameExperiment() {
    ExperimentReader tiny = ExperimentReader.text("tiny", TINY);
    assertThat(
            Settings.between(tiny, tiny.set("vm.swappiness=180").set("machine.lru=mglru"), limits))
        .contains(Map.of("lru", "mglru", "swappiness", "180"));
    assertThat(Settings.between(tiny, tiny.set("vm.swappiness=181"), limits)).isEmpty();
    ExperimentReader zswap = tiny.set("kernel=\"7.3\"").set("zswap.enabled=true");
    assertThat(Settings.between(zswap, zswap.set("zswap.shrinker-enabled=true"), limits))
        .contains(Map.of("zswap-shrinker", "on"));
  }

  @Tag("integration")
  @Test
  void closingThePageStopsTheThreadsOfItsQuestion() throws IOException, InterruptedException {
    List<Thread> trials;
    try (Socket page = post(Gate.POSTED, about("endless.conf"))) {
      // one event is for the stage, and one for the first run
      assertThat(lines(page).lines().filter("event: progress"::equals).limit(2)).hasSize(2);
      trials =
          Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> thread.getName().equals("trial"))
              .toList();
    }
    assertThat(trials).hasSize(1);
    trials.get(0).join(60_000);
    assertThat(trials).noneMatch(Thread::isAlive);
  }

  @Tag("integration")
  @Test
  void eachMachineOfAJobCountsAsARun() throws InterruptedException {
    CompletableFuture<Object> end = new CompletableFuture<>();
    Jobs.Job wide =
        new Jobs.Job() {
          @Override
          public Object run(Consumer<Object> progress) {
            return end.join();
          }

          @Override
          public int machines() {
            return 2;
          }
        };
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "streams",
            ConfigFactory.parseString("akka { actor.provider = local, library-extensions = [] }")
                .withFallback(ConfigFactory.defaultReference()));
    try {
      Streams streams = new Streams(system, 2);
      streams.start(wide);
      assertThatThrownBy(() -> streams.start(progress -> "")).hasMessageContaining("--max-runs 2");
      end.complete("");
      assertThat(streams.start(wide)).isNotNull();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
