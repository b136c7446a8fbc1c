package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copy of a directory has what the classes need, and nothing else. */
@Tag("integration")
@Isolated
class ClassPathCopyTest {

  private static final String SOURCE =
      """
      package p;
      public class Mine implements java.util.function.Predicate<String> {
        static final String[] DECLARED = {"near.txt", "/tables/a.csv", "/tables/optional", "p.ByName"};
        InSignature unused(InSignature value) { return value; }
        public boolean test(String name) {
          try {
            return name.startsWith("p.") ? Class.forName(name) != null : new Helper().has(name);
          } catch (Exception e) {
            return false;
          }
        }
      }
      class Helper { boolean has(String name) { return getClass().getResource(name) != null; } }
      class InSignature {}
      class ByName {}
      class Unrelated { String logged = "notes.txt"; }
      """;

  @TempDir private static Path directory;

  private static Path classes() {
    return directory.resolve("classes");
  }

  @BeforeAll
  static void compile() throws IOException {
    for (String name :
        List.of("p/near.txt", "tables/a.csv", "tables/b.csv", "notes.txt", "deep/down/x")) {
      Files.createDirectories(classes().resolve(name).resolveSibling("."));
      Files.writeString(classes().resolve(name), "text");
    }
    String source = Files.writeString(classes().resolve("Mine.java"), SOURCE).toString();
    tool("javac", "-proc:none", "-d", classes().toString(), source);
    OwnClasses.use("test", classes().toString());
  }

  @AfterAll
  static void forget() throws IOException {
    OwnClasses.forget();
  }

  private static void tool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private static Path copyFor(String className) throws IOException {
    Path jar = Files.createTempFile(directory, "copy", ".jar");
    try (OutputStream out = Files.newOutputStream(jar)) {
      ClassPathCopy.parts(List.of(className), file -> false).get(0).content().writeTo(out);
    }
    return jar;
  }

  private static List<String> filesFor(String className) throws IOException {
    try (ZipFile jar = new ZipFile(copyFor(className).toFile())) {
      byte[] leftOut = jar.getInputStream(jar.getEntry(LeftOutFiles.ENTRY)).readAllBytes();
      assertThat(new String(leftOut, StandardCharsets.UTF_8)).matches("([0-9a-f]{64}\n)+");
      return jar.stream().skip(1).map(ZipEntry::getName).filter(n -> !n.endsWith("/")).toList();
    }
  }

  @SuppressWarnings("unchecked") // The source above says so.
  private static boolean finds(Path jar, String name) throws Exception {
    try (URLClassLoader node =
        ClassPathCopy.loader(Optional.empty(), List.of(jar), ClassLoader.getSystemClassLoader())) {
      Class<?> mine = node.loadClass("p.Mine");
      assertThat(mine.getDeclaredMethods()).isNotEmpty();
      assertThat(node.getResource("deep/down/absent")).as("not asked by a user's class").isNull();
      return ((Predicate<String>) mine.getConstructor().newInstance()).test(name);
    }
  }

  @Test
  void itHasTheClassesThatAreReferredToAndTheDeclaredResources() throws IOException {
    assertThat(filesFor("p.Mine"))
        .containsExactly(
            "p/ByName.class",
            "p/Helper.class",
            "p/InSignature.class",
            "p/Mine.class",
            "p/near.txt",
            "tables/a.csv");
  }

  @Test
  void aClassThatLoadsNoResourceDeclaresNone() throws IOException {
    assertThat(filesFor("p.Unrelated")).containsExactly("p/Unrelated.class");
  }

  @ParameterizedTest
  @CsvSource({
    "near.txt, true",
    "/tables/a.csv, true",
    "p.ByName, true",
    "/tables/optional, false",
    "/absent, false",
    "p.Absent, false"
  })
  void whatIsDeclaredOrAbsentIsAsInTheOriginal(String name, boolean found) throws Exception {
    assertThat(finds(copyFor("p.Mine"), name)).isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"/tables/b.csv", "/notes.txt", "/deep/down/x", "p.Unrelated"})
  void askingForWhatWasLeftOutNamesTheConstantToAdd(String name) {
    assertThatThrownBy(() -> finds(copyFor("p.Mine"), name))
        .hasMessageContaining("was not sent to this node")
        .hasMessageContaining('"' + name + '"');
  }

  /** The store of a node of 0.6.0 has such copies. */
  @Test
  void aCopyOfAWholeDirectoryStillLoads() throws Exception {
    Path jar = directory.resolve("whole.jar");
    tool("jar", "cMf", jar.toString(), "-C", classes().toString(), ".");

    assertThat(finds(jar, "/tables/b.csv")).isTrue();
  }
}
