package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClassIdentityTest {

  @TempDir private Path directory;

  private Path source(String members) throws IOException {
    return Files.writeString(
        directory.resolve("Mine.java"),
        "import java.util.*; class Mine { Used used = new Used(); } class Used { "
            + members
            + " }");
  }

  private static OwnClassLoader loader(Path entry) {
    return (OwnClassLoader) OwnClasses.loaderOf("test", List.of(entry.toString()));
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "long a = System.nanoTime(); | uses java.lang.System.nanoTime",
        "Runnable a = System::getenv; | uses java.lang.System.getenv",
        "{ System.out.println(); } | uses java.lang.System.out",
        "Object a = new java.io.File(\"a\"); | creates a java.io.File",
        "Object a = getClass().getResource(\"a\"); | uses java.lang.Class.getResource",
        "void a() throws Exception { Class.forName(\"A\"); } | uses java.lang.Class.forName",
        "Object a = ServiceLoader.load(Runnable.class); | uses java.util.ServiceLoader.load",
        "Object a = new Random(); | creates a java.util.Random",
        "double a = Math.random(); | uses java.lang.Math.random",
        "Object a = Set.of(1, 2); | uses java.util.Set.of",
        "static int calls; | can keep state between runs in the field calls",
        "static final int[] CALLS = {0}; | can keep state between runs in the field CALLS",
        "enum One { ONLY; int calls; } | can keep state between runs in the field calls",
        "native void a(); | has the native method a"
      })
  void aHiddenInputOfAUsedClassRaisesDoubt(String members, String reason) throws IOException {
    assertThat(loader(source(members)).identity("Mine"))
        .isInstanceOfSatisfying(
            ClassIdentity.InDoubt.class,
            doubt -> assertThat(doubt.reason()).startsWith("Used").endsWith(reason));
  }

  @Tag("integration")
  @Test
  void ordinaryJavaRaisesNoDoubt() throws IOException {
    Path file =
        source(
            """
        static final long LIMIT = 1L << 40;
        enum Kind { A, B }
        record Page(int number) {}
        Map<Page, Kind> pages = new LinkedHashMap<>();
        String text(Kind kind) {
          assert kind != null;
          return "a" + new Random(1).nextInt() + switch (kind) {
            case A -> pages.entrySet().stream().mapToInt(each -> each.getKey().number()).sum();
            case B -> throw new IllegalStateException();
          };
        }
        """);
    assertThat(loader(file).identity("Mine")).isInstanceOf(ClassIdentity.Certain.class);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "../docs/samples/own-heuristic/src/main/java/example/Doubling.java",
        "../docs/samples/own-heuristic/src/main/java/example/StallingDrive.java",
        "src/test/resources/policies/S3Fifo.java"
      })
  void theSamplesRaiseNoDoubt(Path file) {
    OwnClassLoader loader = loader(file);
    assertThat(loader.identity(loader.sourceClasses().get(0)))
        .isInstanceOf(ClassIdentity.Certain.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classes", "mine.jar"})
  void aRebuiltClassIsInDoubtUntilItIsLoadedAgain(String entry) throws Exception {
    build("int window = 1;");
    try (OwnClassLoader first = loader(directory.resolve(entry));
        OwnClassLoader unasked = loader(directory.resolve(entry))) {
      ClassIdentity before = first.identity("Mine");
      assertThat(unasked.loadClass("Used")).isNotNull();

      build("int window = 2000;");

      assertThat(before).isInstanceOf(ClassIdentity.Certain.class);
      assertThat(first.identity("Mine")).isInstanceOf(ClassIdentity.InDoubt.class);
      assertThat(unasked.identity("Mine")).isInstanceOf(ClassIdentity.InDoubt.class);
      try (OwnClassLoader second = loader(directory.resolve(entry))) {
        assertThat(second.identity("Mine"))
            .isInstanceOf(ClassIdentity.Certain.class)
            .isNotEqualTo(before);
      }
    }
  }

  @Test
  void aManifestMayNameADirectoryWithBrackets() throws Exception {
    build("");
    Files.move(directory.resolve("classes"), directory.resolve("lib[+]"));
    Path manifest = Files.writeString(directory.resolve("manifest"), "Class-Path: lib[+]/\n");
    run("jar", "cfm", directory.resolve("empty.jar").toString(), manifest.toString());
    try (OwnClassLoader loader = loader(directory.resolve("empty.jar"))) {
      assertThat(loader.identity("Mine")).isInstanceOf(ClassIdentity.Certain.class);
      Files.delete(directory.resolve("lib[+]/Used.class"));
      assertThat(loader.identity("Mine")).isInstanceOf(ClassIdentity.InDoubt.class);
    }
  }

  private void build(String members) throws IOException {
    String classes = directory.resolve("classes").toString();
    run("javac", "-proc:none", "-classpath", classes, "-d", classes, source(members).toString());
    run("jar", "cf", directory.resolve("mine.jar").toString(), "-C", classes, ".");
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
