import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites the given jars with the same entries, but without compression. A jar compresses each
 * class separately, so an archive is much smaller if it can compress them together.
 */
final class UncompressJars {

  public static void main(String[] jars) throws IOException {
    for (String jar : jars) {
      Path copy = Path.of(jar + ".new");
      try (var in = new ZipFile(jar);
          var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
        for (ZipEntry entry : Collections.list(in.entries())) {
          ZipEntry stored = new ZipEntry(entry);
          stored.setMethod(ZipEntry.STORED);
          stored.setCompressedSize(entry.getSize());
          out.putNextEntry(stored);
          try (InputStream content = in.getInputStream(entry)) {
            content.transferTo(out);
          }
        }
      }
      Files.move(copy, Path.of(jar), StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
