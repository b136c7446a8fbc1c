package io.faultline.study.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheDirectoryTest {

  @TempDir private Path root;
  private CacheDirectory cache;

  @BeforeEach
  void holdThreeEntriesInEachSubdirectory() {
    cache = new CacheDirectory(root, 256L * 3 * 4096);
  }

  private static String key(int number) {
    return "%064x".formatted(number);
  }

  private Path file(int number) {
    return root.resolve("00").resolve(key(number));
  }

  private static byte[] entry(int number) {
    return ("entry " + number).getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void noChangedBitGivesAnotherEntry() throws IOException {
    cache.write(key(1), entry(1));
    byte[] whole = Files.readAllBytes(file(1));
    for (int bit = 0; bit < 8 * whole.length; bit++) {
      byte[] damaged = whole.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file(1), damaged);
      assertThat(cache.read(key(1)).orElse(entry(1))).isEqualTo(entry(1));
    }
  }

  @Test
  void aTruncatedEntryIsIgnoredAndReplaced() throws IOException {
    cache.write(key(1), entry(1));
    byte[] whole = Files.readAllBytes(file(1));
    for (int length = 0; length < whole.length; length++) {
      Files.write(file(1), Arrays.copyOf(whole, length));
      assertThat(cache.read(key(1))).isEmpty();
    }
    cache.write(key(1), entry(1));
    assertThat(cache.read(key(1))).contains(entry(1));
  }

  @Test
  void anEntryUnderAnotherNameIsIgnored() throws IOException {
    cache.write(key(1), entry(1));
    Files.copy(file(1), file(2));
    assertThat(cache.read(key(2))).isEmpty();
  }

  @Test
  void theLimitRemovesLeftoversAndTheLeastRecentlyUsedButNoOtherFile() throws IOException {
    for (int number = 1; number <= 3; number++) {
      cache.write(key(number), entry(number));
      Files.setLastModifiedTime(file(number), FileTime.fromMillis(1000L * number));
    }
    Path notes = file(1).resolveSibling("notes.txt");
    for (Path old : List.of(notes, file(1).resolveSibling(key(9) + ".123.tmp"))) {
      Files.setLastModifiedTime(Files.writeString(old, "text"), FileTime.fromMillis(0));
    }
    assertThat(cache.read(key(1))).isPresent();

    cache.write(key(4), entry(4));

    try (Stream<Path> left = Files.list(root.resolve("00"))) {
      assertThat(left).containsExactlyInAnyOrder(file(1), file(3), file(4), notes);
    }
  }

  @Test
  void anEntryAboveTheLimitEvictsNothing() throws IOException {
    byte[] large = new byte[3 * 4096];
    new Random(1).nextBytes(large);
    cache.write(key(1), entry(1));
    assertThatThrownBy(() -> cache.write(key(2), large)).isInstanceOf(IOException.class);
    assertThat(cache.read(key(1))).isPresent();
  }

  @Test
  void concurrentWritersAlwaysReadWholeEntries() throws Exception {
    Callable<Boolean> command =
        () -> {
          CacheDirectory own = new CacheDirectory(root, 1 << 30);
          for (int i = 0; i < 100; i++) {
            own.write(key(i % 2), entry(i % 2));
            assertThat(own.read(key(i % 2))).contains(entry(i % 2));
          }
          return true;
        };
    ExecutorService pool = Executors.newCachedThreadPool();
    try {
      for (Future<Boolean> ended : pool.invokeAll(List.of(command, command, command))) {
        assertThat(ended.get()).isTrue();
      }
    } finally {
      pool.shutdown();
    }
  }
}
