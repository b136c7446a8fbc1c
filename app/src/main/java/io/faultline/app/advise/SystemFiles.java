package io.faultline.app.advise;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads /proc, /sys and other system files below a root. An unreadable file reads as empty. */
record SystemFiles(Path root) {

  /** Columns of a zram device's {@code mm_stat}. */
  static final int ORIG_DATA_SIZE = 0;

  static final int COMPR_DATA_SIZE = 1;
  static final int MEM_LIMIT = 3;
  static final int SAME_PAGES = 5;

  /** A row of {@code /proc/swaps}. */
  record Swap(String path, long kib, long usedKib, int priority) {}

  List<Swap> swaps() {
    return text("proc/swaps")
        .lines()
        .skip(1)
        .map(line -> line.strip().split("\\s+", -1))
        .map(
            row ->
                new Swap(
                    row[0],
                    Long.parseLong(row[2]),
                    Long.parseLong(row[3]),
                    Integer.parseInt(row[4])))
        .toList();
  }

  Optional<Long> memoryKib() {
    return find("proc/meminfo", "MemTotal: *([0-9]+)").map(Long::parseLong);
  }

  /** A column of a zram device's {@code mm_stat}; 0 if there is none. */
  long mmStat(String drive, int column) {
    return find("sys/block/" + drive + "/mm_stat", "^(?:[0-9]+ +){" + column + "}([0-9]+)")
        .map(Long::parseLong)
        .orElse(0L);
  }

  /** The configuration that the running kernel was built with. */
  String kernelConfig() {
    try (InputStream file = Files.newInputStream(root.resolve("proc/config.gz"));
        InputStream config = new GZIPInputStream(file)) {
      return new String(config.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException notThere) {
      return text("boot/config-" + text("proc/sys/kernel/osrelease"));
    }
  }

  boolean exists(String file) {
    return Files.exists(root.resolve(file));
  }

  List<String> names(String directory) {
    String[] names = root.resolve(directory).toFile().list();
    return names == null ? List.of() : Arrays.stream(names).sorted().toList();
  }

  /** The first group of the first match of a pattern. */
  Optional<String> find(String file, String pattern) {
    return Pattern.compile(pattern)
        .matcher(text(file))
        .results()
        .findFirst()
        .map(match -> match.group(1));
  }

  /** Uses a single read, because a sysctl does not answer a second one. */
  String text(String file) {
    try (Stream<String> lines = Files.lines(root.resolve(file), StandardCharsets.ISO_8859_1)) {
      return lines.collect(Collectors.joining("\n")).strip();
    } catch (IOException | UncheckedIOException notThere) {
      return "";
    }
  }
}
