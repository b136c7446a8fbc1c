package io.faultline.study.output;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Incomplete files and empty directories, which are deleted when their command ends. */
public final class Leftovers {

  private static final Set<File> COLLECTED = new LinkedHashSet<>();
  private static boolean collecting;

  private Leftovers() {}

  static synchronized void add(Path path) {
    if (collecting) {
      COLLECTED.add(path.toFile());
    } else {
      path.toFile().deleteOnExit();
    }
  }

  /** Begins a command that ends with {@link #delete}, and not with the JVM. */
  public static synchronized void collect() {
    collecting = true;
  }

  /** Deletes what was added since {@link #collect}, the newest first. */
  public static synchronized void delete() {
    List<File> files = new ArrayList<>(COLLECTED);
    Collections.reverse(files);
    files.forEach(File::delete);
    COLLECTED.clear();
    collecting = false;
  }
}
