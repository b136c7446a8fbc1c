package io.faultline.sweep.run;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files and directories that no other user can use, whatever the umask is. */
public final class OwnerOnly {

  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private OwnerOnly() {}

  /** Creates a directory and its missing parents. Those that exist stay as they are. */
  public static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER));
    }
  }

  /** Creates an empty file, or restricts the one that exists. */
  public static void createOrRestrict(Path file) throws IOException {
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } catch (FileAlreadyExistsException present) {
      restrict(file);
    }
  }

  /** Takes all permissions from the group and from others. */
  public static void restrict(Path path) throws IOException {
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
    if (permissions.retainAll(OWNER)) {
      Files.setPosixFilePermissions(path, permissions);
    }
  }

  static boolean holdsFor(Path path) throws IOException {
    return OWNER.containsAll(Files.getPosixFilePermissions(path));
  }
}
