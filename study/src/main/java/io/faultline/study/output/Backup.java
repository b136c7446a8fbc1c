package io.faultline.study.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Backups, named as by {@code cp --backup=numbered}. Those of one result share a number. */
final class Backup {

  private Backup() {}

  /**
   * Backs up all of these files or none, and leaves them in place.
   *
   * @return the backup's name, which is a pattern if there are several files
   */
  static Path of(List<Path> files) throws IOException {
    int number = freeNumber(files);
    List<Path> made = new ArrayList<>();
    try {
      for (Path file : files) {
        made.add(linkOrCopy(file, name(file, number)));
        Replacement.force(name(file, number));
      }
    } catch (IOException e) {
      made.forEach(backup -> backup.toFile().delete());
      throw e;
    }
    return name(files.size() == 1 ? files.get(0) : files.get(0).resolveSibling("*"), number);
  }

  /** Neither way replaces a file. */
  private static Path linkOrCopy(Path file, Path backup) throws IOException {
    try {
      return Files.createLink(backup, file);
    } catch (IOException | UnsupportedOperationException noHardLinks) {
      return Files.copy(file, backup, StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  /** The name that the next backup of a file gets. */
  static Path next(Path file) {
    return name(file, freeNumber(List.of(file)));
  }

  /** A pattern must not match an earlier backup of other files in the directory. */
  private static int freeNumber(List<Path> files) {
    String[] siblings = files.get(0).resolveSibling(".").toFile().list();
    String prefix = files.size() == 1 ? Pattern.quote(files.get(0).getFileName() + "") : ".*";
    Pattern backup = Pattern.compile(prefix + "\\.~([0-9]{1,9})~");
    return Stream.of(Objects.requireNonNullElse(siblings, new String[0]))
            .map(backup::matcher)
            .filter(Matcher::matches)
            .mapToInt(found -> Integer.parseInt(found.group(1)))
            .max()
            .orElse(0)
        + 1;
  }

  private static Path name(Path file, int number) {
    return file.resolveSibling(file.getFileName() + ".~" + number + "~");
  }
}
