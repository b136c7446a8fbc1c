package io.faultline.app.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a path stays inside the served directories, without looking at anything outside
 * them. {@link Path#toRealPath} cannot do that: it resolves {@code d/../x/../d/a.conf} only if
 * {@code x} exists. A hidden file or directory below a served one counts as outside.
 */
final class Boundary {

  /** {@code MAXSYMLINKS} in Linux 6.12, include/linux/namei.h. */
  private static final int MOST_LINKS = 40;

  private final List<Path> roots = new ArrayList<>();

  /** The steps that lead to a served directory or the working directory, and where each ends. */
  private final Map<Path, Path> approaches = new HashMap<>();

  /** Adds a directory, which can then be reached by this path and by its real path. */
  void add(Path directory) throws IOException {
    Path real = directory.toRealPath();
    roots.add(real);
    approach(real);
    approach(directory.toAbsolutePath());
    if (Files.isDirectory(Path.of("").toAbsolutePath())) {
      approach(Path.of("").toAbsolutePath());
    }
  }

  private void approach(Path directory) throws IOException {
    Path at = directory.getRoot();
    for (Path name : directory) {
      Path step = at.resolve(name);
      at = step.toRealPath();
      approaches.put(step, at);
    }
  }

  /** Whether a path ends inside and visits no other directory on its way. It need not exist. */
  boolean contains(Path path) {
    Deque<Path> names = new ArrayDeque<>();
    path.toAbsolutePath().forEach(names::add);
    Path at = path.toAbsolutePath().getRoot();
    int links = 0;
    while (!names.isEmpty()) {
      Path name = names.remove();
      Path step = at.resolve(name).normalize();
      if (step.equals(at) || name.toString().equals("..")) {
        at = step;
      } else if (!isBelowRoot(step)) {
        Path known = approaches.get(step);
        if (known == null) {
          return false;
        }
        at = known;
      } else if (Files.isSymbolicLink(step)) {
        Path target;
        try {
          target = Files.readSymbolicLink(step);
        } catch (IOException e) {
          return false;
        }
        if (++links > MOST_LINKS) {
          return false;
        }
        for (int i = target.getNameCount() - 1; i >= 0; i--) {
          names.push(target.getName(i));
        }
        at = target.isAbsolute() ? target.getRoot() : at;
      } else {
        at = step;
      }
    }
    return isBelowRoot(at);
  }

  private boolean isBelowRoot(Path real) {
    return roots.stream()
        .anyMatch(root -> real.startsWith(root) && !("/" + root.relativize(real)).contains("/."));
  }
}
