package io.faultline.config;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that some classes can ask their class path for: the classes that they refer to, even
 * indirectly, and their declared resources. A string constant declares the class or the resource
 * that it names. It counts as a resource only if one of the classes loads resources at all.
 */
final class NeededFiles {

  private static final Pattern LOADS_RESOURCES =
      Pattern.compile(".*#(.*Resource.*|resources)|java.util.(ServiceLoader|ResourceBundle)#.*");

  private final NavigableSet<String> names = new TreeSet<>();

  NeededFiles(OwnClassLoader loader, Collection<String> classNames) throws IOException {
    Set<String> seen = new TreeSet<>(classNames);
    Deque<String> pending = new ArrayDeque<>(seen);
    Set<String> resources = new TreeSet<>();
    boolean loadsResources = false;
    while (!pending.isEmpty()) {
      String name = pending.remove();
      if (!loader.isOwn(name)) {
        continue;
      }
      String file = OwnClassLoader.fileOf(name);
      names.add(file);
      ClassFile code;
      try (InputStream in = Objects.requireNonNull(loader.code(name))) {
        code = ClassFile.read(in.readAllBytes());
      }
      Stream.of(
              code.classes(),
              code.described(),
              code.strings().stream().filter(UserClasses::isName).toList())
          .flatMap(List::stream)
          .filter(seen::add)
          .forEach(pending::add);
      String inPackage = file.substring(0, file.lastIndexOf('/') + 1);
      for (String text : code.strings()) { // Class and ClassLoader resolve a name differently.
        resources.addAll(
            text.startsWith("/") ? List.of(text.substring(1)) : List.of(text, inPackage + text));
      }
      loadsResources |=
          code.used().stream()
              .anyMatch(
                  used -> LOADS_RESOURCES.matcher(used.owner() + "#" + used.name()).matches());
    }
    if (loadsResources) {
      names.addAll(resources);
    }
  }

  /** Whether a file is among them, by its path from the root of the class path. */
  boolean has(String file) {
    return names.contains(file);
  }

  /** Whether one of them would be below a directory, whose name ends with a slash. */
  boolean hasBelow(String directory) {
    String next = names.higher(directory);
    return next != null && next.startsWith(directory);
  }
}
