package io.faultline.study.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** A file that describes a real machine, and that only its owner may read. */
public final class PrivateFile {

  private PrivateFile() {}

  /**
   * Creates a file with mode 0600, and removes it again if it cannot be completed.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the name is taken
   */
  public static Path create(Path file, String text) throws IOException {
    OutputStream out =
        Channels.newOutputStream(
            Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString("rw-------"))));
    try (out) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      Files.delete(file);
      throw e;
    }
    return file;
  }
}
