package io.faultline.config;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Notices when a jar or a class file no longer is what a class loader has read. */
final class OpenedFiles {

  private final Map<Path, Map<String, Object>> versions = new TreeMap<>();

  /** Call it before the file is read. It ignores directories and the entries of jars. */
  synchronized void add(URL file) {
    if (file.getProtocol().equals("file") && !file.getPath().endsWith("/")) {
      // A jar's manifest can give a URL that is not a valid URI.
      String name = URLDecoder.decode(file.getPath().replace("+", "%2B"), StandardCharsets.UTF_8);
      versions.computeIfAbsent(new File(name).toPath(), OpenedFiles::version);
    }
  }

  synchronized Optional<Path> changed() {
    return versions.keySet().stream()
        .filter(file -> !version(file).equals(versions.get(file)))
        .findFirst();
  }

  private static Map<String, Object> version(Path file) {
    try {
      // Programs such as cp -p restore the modification time, but cannot restore the change time.
      boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
      return Files.readAttributes(
          file, unix ? "unix:size,ctime,fileKey" : "size,lastModifiedTime,fileKey");
    } catch (IOException missing) {
      return new TreeMap<>();
    }
  }
}
