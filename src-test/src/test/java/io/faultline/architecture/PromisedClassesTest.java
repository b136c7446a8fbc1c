package io.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs that were written against a release still compile and link. japicmp checks the members.
 * It allows new record components, enum constants and sealed subtypes, so reflection checks those.
 */
@Tag("integration")
class PromisedClassesTest {

  private static final Path RELEASED = FrozenClient.PROMISED;
  private static final String FIRST = "0.3.0-0fa7fcd7.jar";
  private static final String SECOND = "0.3.0-50d9aec2.jar";

  static List<Path> releases() throws IOException {
    try (Stream<Path> jars = Files.list(RELEASED)) {
      return jars.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void whatAReleasePromisedIsStillThere(Path released, @TempDir Path scratch) throws IOException {
    assertThat(breaks(released, asTheyAreNow(released, scratch.resolve("now.jar")))).isEmpty();
  }

  @Test
  void aClassThatIsGoneIsNoticed() {
    assertThat(breaks(RELEASED.resolve("0.2.0-7e50b6e.jar"), RELEASED.resolve("0.1.0-92b1ed8.jar")))
        .contains("REMOVED CLASS", "io.faultline.testkit.Scene");
  }

  /** The two releases 0.3.0 disagree on Event, and the first one's components are kept. */
  @ParameterizedTest
  @MethodSource("releases")
  void patternsAndExhaustiveSwitchesStillFit(Path released) throws Exception {
    assertThat(reshaped(released, getClass().getClassLoader()))
        .isEqualTo(
            released.endsWith(SECOND)
                ? List.of("io.faultline.testkit.Event has other components")
                : List.of());
  }

  @Test
  void aNewComponentAndANewSubtypeAreNoticed() throws Exception {
    try (URLClassLoader second = classesOf(RELEASED.resolve(SECOND))) {
      assertThat(reshaped(RELEASED.resolve(FIRST), second))
          .containsExactly(
              "io.faultline.lab.Result has the new case io.faultline.lab.Bottlenecks",
              "io.faultline.testkit.Event has other components");
    }
  }

  private static List<String> reshaped(Path released, ClassLoader later) throws Exception {
    List<String> changes = new ArrayList<>();
    try (JarFile jar = new JarFile(released.toFile());
        URLClassLoader earlier = classesOf(released)) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        String name = entry.getName().replace(".class", "").replace('/', '.');
        Class<?> before = earlier.loadClass(name);
        if (!Modifier.isPublic(before.getModifiers())) {
          continue;
        }
        Class<?> after = later.loadClass(name);
        if (before.isRecord() && !components(before).equals(components(after))) {
          changes.add(name + " has other components");
        }
        if (before.isEnum() || hasStableSubtypes(before)) {
          cases(after).stream()
              .filter(each -> !cases(before).contains(each))
              .forEach(each -> changes.add(name + " has the new case " + each));
        }
      }
    }
    return changes;
  }

  /** A program cannot list the subtypes of a sealed type if they are not in the release's jar. */
  private static boolean hasStableSubtypes(Class<?> type) {
    return type.isSealed()
        && Modifier.isAbstract(type.getModifiers())
        && type.getPermittedSubclasses().length > 0;
  }

  private static String components(Class<?> type) {
    return Arrays.toString(type.getRecordComponents());
  }

  private static List<String> cases(Class<?> type) {
    if (type.isEnum()) {
      return Arrays.stream(type.getEnumConstants()).map(each -> ((Enum<?>) each).name()).toList();
    }
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).map(Class::getName).toList()
        : List.of("of any subtype");
  }

  /** Prefers the classes of a jar to today's. */
  private static URLClassLoader classesOf(Path jar) throws IOException {
    return new URLClassLoader(
        new URL[] {jar.toUri().toURL()}, PromisedClassesTest.class.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (findResource(name.replace('.', '/') + ".class") == null) {
          return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    };
  }

  private static Path asTheyAreNow(Path released, Path now) throws IOException {
    try (JarFile before = new JarFile(released.toFile());
        JarOutputStream out = new JarOutputStream(Files.newOutputStream(now))) {
      for (JarEntry entry : Collections.list(before.entries())) {
        try (InputStream compiled =
            PromisedClassesTest.class.getResourceAsStream("/" + entry.getName())) {
          if (compiled != null && entry.getName().endsWith(".class")) {
            out.putNextEntry(new JarEntry(entry.getName()));
            compiled.transferTo(out);
          }
        }
      }
    }
    return now;
  }

  private static String breaks(Path before, Path after) {
    Options options = Options.newDefault();
    options.setOutputOnlyModifications(true);
    List<JApiClass> classes =
        new ArrayList<>(
            new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
                .compare(
                    new JApiCmpArchive(before.toFile(), "before"),
                    new JApiCmpArchive(after.toFile(), "after")));
    new OutputFilter(options).filter(classes); // drops the members that other packages cannot see
    classes.removeIf(each -> each.isBinaryCompatible() && each.isSourceCompatible());
    return classes.isEmpty() ? "" : new StdoutOutputGenerator(options, classes).generate();
  }
}
