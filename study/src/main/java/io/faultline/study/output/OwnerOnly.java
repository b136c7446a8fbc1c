package io.faultline.study.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files and directories that no other user can use, whatever the umask is. */
public final class OwnerOnly {

  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private static final FileAttribute<?> FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private OwnerOnly() {}

  /** Creates a directory and its missing parents. Those that exist stay as they are. */
  public static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER));
    }
  }

  /**
   * Creates a file with mode 0600, and removes it again if it cannot be completed.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the name is taken
   */
  public static Path create(Path file, String text) throws IOException {
    OutputStream out =
        Channels.newOutputStream(
            Files.newByteChannel(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), FILE));
    try (out) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      Files.delete(file);
      throw e;
    }
    return file;
  }

  /** Creates an empty file, or restricts the one that exists. */
  public static void createOrRestrict(Path file) throws IOException {
    try {
      Files.createFile(file, FILE);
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

  public static boolean holdsFor(Path path) throws IOException {
    return OWNER.containsAll(Files.getPosixFilePermissions(path));
  }
}
